#!/usr/bin/env python3
# Waits until the PGs have peered without the host's OSDs, if the host has a monitor.
# uses: cephcli.py cluster.py copies.py going.py plugin.py
# Arguments: HOST...
# Peering needs the monitors. Losing one of them in the middle would block clients until an election is over.
from typing import Any, List, Set

import going
from cephcli import until
from cluster import HOSTS, OSDS, STATUS, Cluster, is_active, read
from copies import BRIEF_PGS
from plugin import command, listed, verb

TIMEOUT_SECONDS = 30


def outstanding(cluster: Cluster, daemons: Set[str]) -> str:
    """Reports on PGs lag by seconds. The map shows at once that a new primary has got its up_thru."""
    stopped = {osd["osd"]: osd for name, osd in cluster.osds().items() if name in daemons}
    others = {osd["osd"]: osd for name, osd in cluster.osds().items() if name not in daemons}
    up = [f"osd.{number}" for number, osd in stopped.items() if osd["up"]]
    if up:
        return f"the monitors have not marked {listed(up)} down"

    def has_peered(pg: Any) -> bool:
        gone = [osd for osd in pg["acting"] if osd in stopped]
        if not gone and is_active(set(pg["state"].split("+"))):
            return True
        primary = next((others[osd] for osd in pg["acting"] if osd in others), None)
        return primary is not None and primary["up_thru"] >= max(stopped[osd]["down_at"] for osd in gone or stopped)

    pgs = cluster[BRIEF_PGS].get("pg_stats", [])
    left = sum(not has_peered(pg) for pg in pgs)
    if left:
        return f"{left} {verb(left, 'PG has', 'PGs have')} not peered"
    # A new manager is not ready for 20 s if a stopped OSD has never reported to it.
    return "" if pgs or cluster[BRIEF_PGS]["pg_ready"] else "the manager knows no PGs yet"


def main(hosts: List[str]) -> str:
    cluster = read(STATUS, HOSTS)
    going.require(cluster, hosts)
    daemons = cluster.daemons_on(hosts)
    if not {"mon", "osd"} <= {daemon.partition(".")[0] for daemon in daemons}:
        return "There is no need to wait."
    until(lambda: outstanding(read(OSDS, BRIEF_PGS), daemons), TIMEOUT_SECONDS)
    return f"The PGs have peered without {listed(hosts)}."


if __name__ == "__main__":
    command(main)
