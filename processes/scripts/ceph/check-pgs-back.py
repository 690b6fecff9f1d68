#!/usr/bin/env python3
# Checks that the PGs have recovered, by reports that are newer than their OSDs' start.
# uses: cluster.py plugin.py record.py
from typing import Any, List, Optional, Set

import record
from cluster import HOSTS, OSDS, PGS, RECORD, STATUS, Cluster, hasten_reports, is_active, read
from plugin import CRITICAL, OK, Result, check, listed, verb

RECOVERING = {"recovering", "recovery_wait", "recovery_toofull", "recovery_unfound"}


def has_recovered(state: Set[str], osds_missing: bool) -> bool:
    """A PG that is only remapped has all its copies. While an OSD stays down and in, no PG of it can get clean."""
    if not is_active(state) or state & RECOVERING:
        return False
    if "undersized" in state:
        return osds_missing
    return "clean" in state or ("remapped" in state and "degraded" not in state)


def osds_missing(cluster: Cluster) -> bool:
    """The wait for the OSDs comes first. So those that are still down were dead before, or were given up."""
    return any(osd["in"] and not osd["up"] for osd in cluster.osds().values())


def relapsed(cluster: Cluster) -> Optional[Result]:
    """An OSD that fails during the recovery has passed the wait for the OSDs, and nobody has given it up."""
    before, osds = record.of(cluster), cluster.osds()
    stopped = set(osds) if before.shutdown else cluster.daemons_on(before.hosts)
    awaited = stopped.difference(before.down, cluster.daemons_on(cluster.inventory.skipped))
    left = [name for name in cluster.osds_down()
            if name in awaited and osds[name]["in"] and osds[name]["up_from"] > before.epoch]
    if not left:
        return None
    return Result(CRITICAL, f"{listed(left)} came back, but {verb(len(left))} down again.", cluster.located(left, "down"))


def by_summary(cluster: Cluster) -> Optional[Result]:
    """Spares a large cluster the list of all PGs until the summary looks good."""
    if not cluster[STATUS]["mgrmap"]["available"]:
        return Result(CRITICAL, "No manager is active yet.", [("manager", "")])
    missing = osds_missing(cluster)
    left = [(state, count) for state, count in cluster.pg_states() if not has_recovered(state, missing)]
    count = sum(count for _, count in left)
    if not left:
        return None
    return Result(CRITICAL, f"{count} of {cluster[STATUS]['pgmap']['num_pgs']} PGs {verb(count, 'has', 'have')} "
                            "not recovered yet.", [("+".join(sorted(state)), f"{count} PGs") for state, count in left])


def by_reports(cluster: Cluster) -> Result:
    if not cluster[PGS]["pg_ready"]:
        return Result(CRITICAL, "The manager has no report on some PGs yet.", [("manager", "")])
    started = {osd["osd"]: osd["up_from"] for osd in cluster[OSDS]["osds"]}
    missing = osds_missing(cluster)

    def is_back(pg: Any) -> bool:
        # An erasure-coded PG lists a missing shard under an id that no OSD has.
        newest = max([started.get(osd, 0) for osd in pg["up"] + pg["acting"]], default=0)
        return has_recovered(set(pg["state"].split("+")), missing) and int(pg["reported_epoch"]) >= newest

    pgs = cluster[PGS].get("pg_stats", [])
    left = [pg for pg in pgs if not is_back(pg)]
    if left or len(pgs) < cluster[STATUS]["pgmap"]["num_pgs"]:
        return Result(CRITICAL, "Some PGs have not reported since their OSDs started.",
                      [("no fresh report", f"{len(left)} PGs")])
    clean = sum("clean" in pg["state"].split("+") for pg in pgs)
    return Result(OK, f"All {len(pgs)} PGs are active" + ("+clean." if clean == len(pgs) else f", and {clean} clean."))


def main(_: List[str]) -> Result:
    cluster = read(STATUS, OSDS, HOSTS, RECORD)
    result = (relapsed(cluster) or by_summary(cluster)
              or by_reports(Cluster({**cluster.answers, **read(PGS).answers}, cluster.inventory)))
    if result.status != OK:
        hasten_reports(cluster)
    return result


if __name__ == "__main__":
    check(main)
