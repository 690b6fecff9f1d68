#!/usr/bin/env python3
# Checks that the PGs have recovered, by reports that are newer than their OSDs' start.
# uses: causes.py cephcli.py cluster.py copies.py plugin.py record.py
from typing import Any, List, Optional, Set

import causes
import record
from cephcli import ceph, parsed, send, send_if_connected
from cluster import HOSTS, OSDS, PGS, RECORD, STATUS, Cluster, hasten_reports, is_active, read
from copies import NO_ITEM
from plugin import CRITICAL, OK, Result, check, listed, verb

RECOVERING = {"recovering", "recovery_wait", "recovery_toofull", "recovery_unfound"}
BACKFILLING = {"backfilling", "backfill_wait", "backfill_toofull", "backfill_unfound"}
MAX_MAPPED_BY_SHELL = 12


def has_recovered(state: Set[str], osds_missing: bool) -> bool:
    """A PG that is only remapped has all its copies. While an OSD stays down and in, no PG of it can get clean."""
    if not is_active(state) or state & RECOVERING:
        return False
    if "undersized" in state:
        return osds_missing and not state & BACKFILLING
    return "clean" in state or ("remapped" in state and "degraded" not in state)


def lacks_only_dead_osds(pg: Any, size: int, dead: int) -> bool:
    """CRUSH leaves a gap in `up` for each OSD that is down and in. An OSD that is in `up` alone still waits for its copy.

    The wait for the OSDs comes first. So those that are still down were dead before, or were given up.
    """
    up = set(pg["up"]) - {NO_ITEM}
    return up <= set(pg["acting"]) and 0 < size - len(up) <= dead


def outdated(cluster: Cluster) -> Optional[Result]:
    """An undersized PG may have reported before an OSD returned to it. The monitors know its OSDs at once."""
    pgs = [pg for pg in cluster[PGS].get("pg_stats", []) if "undersized" in pg["state"]]
    pgs.sort(key=lambda pg: int(pg["reported_epoch"]))
    commands = [ceph("pg", "map", pg["pgid"]) for pg in pgs]
    answers = send_if_connected(*commands) or send(*commands[:MAX_MAPPED_BY_SHELL])
    count = sum(set(parsed(command, answer)["up"]) != set(pg["up"]) for pg, command, answer in zip(pgs, commands, answers))
    return not_back(count) if count else None


def not_back(count: int) -> Result:
    return Result(CRITICAL, "Some PGs have not reported their recovery since their OSDs started.", [("no fresh report", f"{count} PGs")])


def relapsed(cluster: Cluster) -> Optional[Result]:
    """An OSD that fails during the recovery has passed the wait for the OSDs, and nobody has given it up."""
    before, osds = record.of(cluster), cluster.osds()
    stopped = set(osds) if before.shutdown else cluster.daemons_on(before.hosts)
    awaited = stopped.difference(before.down, cluster.destroyed(), cluster.daemons_on(cluster.inventory.skipped))
    left = [name for name in cluster.osds_down()
            if name in awaited and osds[name]["in"] and osds[name]["up_from"] > before.epoch]
    if not left:
        return None
    return Result(CRITICAL, f"{listed(left)} came back, but {verb(len(left))} down again.", cluster.located(left, "down"))


def by_summary(cluster: Cluster) -> Optional[Result]:
    """Spares a large cluster the list of all PGs until the summary looks good."""
    if not cluster[STATUS]["mgrmap"]["available"]:
        return Result(CRITICAL, "No manager is active yet.", [("manager", "")])
    missing = bool(cluster.osds_missing())
    left = [(state, count) for state, count in cluster.pg_states() if not has_recovered(state, missing)]
    count = sum(count for _, count in left)
    if not left:
        return None
    return Result(CRITICAL, f"{count} of {cluster[STATUS]['pgmap']['num_pgs']} PGs {verb(count, 'has', 'have')} "
                            "not recovered yet.", [("+".join(sorted(state)), f"{count} PGs") for state, count in left])


def by_reports(cluster: Cluster) -> Result:
    if not cluster.load(PGS)["pg_ready"]:
        return Result(CRITICAL, "The manager has no report on some PGs yet.", [("manager", "")])
    started = {osd["osd"]: osd["up_from"] for osd in cluster[OSDS]["osds"]}
    sizes = {str(pool["pool"]): pool["size"] for pool in cluster[OSDS]["pools"]}
    dead = len(cluster.osds_missing())

    def is_back(pg: Any) -> bool:
        # An erasure-coded PG lists a missing shard under an id that no OSD has.
        newest = max([started.get(osd, 0) for osd in pg["up"] + pg["acting"]], default=0)
        is_excused = lacks_only_dead_osds(pg, sizes.get(pg["pgid"].partition(".")[0], 0), dead)
        return has_recovered(set(pg["state"].split("+")), is_excused) and int(pg["reported_epoch"]) >= newest

    pgs = cluster[PGS].get("pg_stats", [])
    left = [pg for pg in pgs if not is_back(pg)]
    if left or len(pgs) < cluster[STATUS]["pgmap"]["num_pgs"]:
        return not_back(len(left))
    clean = sum("clean" in pg["state"].split("+") for pg in pgs)
    return Result(OK, f"All {len(pgs)} PGs are active" + ("+clean." if clean == len(pgs) else f", and {clean} clean."))


def main(_: List[str]) -> Result:
    cluster = read(STATUS, OSDS, HOSTS, RECORD)
    result = relapsed(cluster) or by_summary(cluster) or by_reports(cluster)
    if result.status == OK:
        result = outdated(cluster) or result
    if result.status != OK:
        hasten_reports(cluster)
    return result


if __name__ == "__main__":
    check(lambda arguments: causes.explained(main(arguments)))
