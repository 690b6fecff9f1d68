#!/usr/bin/env python3
# Checks that the cluster can spare the host, and warns of other daemons that are down, of health problems and of flags.
# uses: cephcli.py check-data.py check-flags.py check-health.py check-pgs-back.py cluster.py copies.py going.py
# uses: kinds.py maintenance.py plugin.py record.py services.py spare.py
# Arguments: NODE... They may still run, or be drained or down already: the check is about the hosts that remain.
import copy
import re
import time
from importlib import import_module
from typing import List, Optional, Sequence, Set

import copies
import going
import kinds
import maintenance
import record
import services
import spare
from cephcli import NoQuorum, polls
from cluster import FILESYSTEMS, HOSTS, MANAGERS, OSDS, RECORD, STATUS, Cluster, hasten_reports, read
from plugin import CRITICAL, OK, WARNING, Failure, Result, check, listed, verb

data, flags, health, pgs = (import_module("check-" + name) for name in ("data", "flags", "health", "pgs-back"))

SETTLING_SECONDS = 75
NEW_MANAGER_SECONDS = 15
PEERING_SECONDS = 25
# Each type of CRUSH bucket has its own health check, such as OSD_CHASSIS_DOWN. others_down() names the OSDs.
BUCKET_DOWN = re.compile(r"OSD_\w+_DOWN")
# The passing health checks that a drain can raise, by the kind of daemon that it has stopped.
RAISED_BY = {"osd": re.compile(r"SLOW_OPS|OSD_SLOW_PING_TIME_\w+|CEPHADM_\w+"),
             "mon": re.compile(r"SLOW_OPS|CEPHADM_\w+"),
             "mds": re.compile(r"FS_\w+|MDS_\w+|CEPHADM_\w+")}
# These last for seconds: PGs that merge, and a file system between its only MDS and the standby that takes over.
BRIEF = {kinds.PEERING, "MDS_ALL_DOWN (HEALTH_ERR)"}


def is_settling(cluster: Cluster, now: float) -> bool:
    """Tells whether a monitor or an OSD has just come or gone, and what that causes has not passed yet."""
    age = min(cluster[STATUS]["quorum_age"], now - cluster[STATUS]["osdmap"]["osd_up_since"])
    return age < SETTLING_SECONDS and bool(pgs.by_summary(cluster) or "MON_CLOCK_SKEW" in services.passing(cluster))


def stopped_by_drain(cluster: Cluster, hosts: Sequence[str]) -> Set[str]:
    """Returns the kinds of daemons that a recorded drain of these hosts has stopped. One that was down before does not count."""
    before = record.of(cluster)
    drained = [host for host in hosts if host in before.hosts]
    down = cluster.daemons_on(drained).intersection(cluster.monitors_down() + cluster.osds_missing()).difference(before.down)
    return {daemon.partition(".")[0] for daemon in down} | {"mds" for host in drained if host in before.with_mds and not cluster.runs_mds(host)}


def discounted(cluster: Cluster, hosts: Sequence[str]) -> Cluster:
    """Returns the cluster without our noout on these hosts, and without the warnings that their drain can have raised."""
    view = Cluster({**cluster.answers, STATUS: copy.deepcopy(cluster[STATUS]), OSDS: copy.deepcopy(cluster[OSDS])},
                   cluster.inventory)
    for osd in (osd for host in hosts for osd in record.of(cluster).hosts.get(host, ()) if cluster.has_noout(osd)):
        view.all_osds()[osd]["state"].remove("noout")
    raised = {code for kind in stopped_by_drain(cluster, hosts) for code in services.PASSING if RAISED_BY[kind].fullmatch(code)}
    view[STATUS]["health"]["checks"] = {code: each for code, each in cluster[STATUS]["health"]["checks"].items()
                                        if each["severity"] == "HEALTH_ERR" or not (code in raised or BUCKET_DOWN.fullmatch(code))}
    return view


def others_down(cluster: Cluster, hosts: Sequence[str]) -> Optional[Result]:
    own = cluster.daemons_on(hosts)
    monitors, osds = ([name for name in down if name not in own] for down in (cluster.monitors_down(), cluster.osds_down()))
    down = monitors + osds
    if not down:
        return None
    remedy = record.remedy(cluster, monitors + data.startable(cluster, osds), hosts)
    return Result(WARNING, f"{listed(down)} {verb(len(down))} down.", data.objects(cluster, down),
                  cluster.cells(down, "down"), remedy, f"Start {verb(len(down), 'it', 'them')} first." if remedy else "")


def unrecovered(cluster: Cluster, hosts: Sequence[str]) -> Optional[Result]:
    """Stopped OSDs make PGs stale, peering and undersized. Only recovery is the sign of another cause then."""
    found = pgs.by_summary(cluster)
    if not found or ("osd" in stopped_by_drain(cluster, hosts) and not any(state & pgs.RECOVERING for state, _ in cluster.pg_states())):
        return None
    missing = bool(cluster.osds_missing())
    is_brief = all(kinds.is_in_transition(state) or pgs.has_recovered(state, missing) for state, _ in cluster.pg_states())
    return found._replace(objects=[(kinds.PEERING if is_brief and cluster[STATUS]["mgrmap"]["available"] else kinds.UNRECOVERED, "")])


def without_mds(cluster: Cluster, hosts: Sequence[str]) -> Optional[Result]:
    """Ceph forgets a stopped MDS, so this counts the ranks against the daemons of the other hosts."""
    down = cluster.filesystems_down()
    served = [fs for name, fs in cluster.filesystems().items() if name not in down]
    daemons = cluster[FILESYSTEMS]["standbys"] + [mds for fs in served for mds in fs["info"].values()]
    left = {f"mds.{mds['name']}" for mds in daemons if "laggy_since" not in mds} - cluster.daemons_on(hosts)
    ranks = sum(len(fs["in"]) for fs in served)
    if len(left) >= ranks:
        return None
    return Result(WARNING, f"CephFS needs {ranks} MDS, and the other hosts run {len(left)}.", [("too few MDS", "")],
                  advice="Start an MDS on another host.")


def unprotected(cluster: Cluster, hosts: Sequence[str]) -> Optional[Result]:
    own = set(map(int, spare.ids(cluster.daemons_on(hosts), "osd")))
    pools = copies.pools_of(cluster, copies.count(copies.with_pgs(cluster), own).unprotected) if own else {}
    if not pools:
        return None
    return Result(WARNING, f"Without {listed(hosts)}, {listed(pools)} {verb(len(pools), 'has', 'have')} no redundancy: "
                           "if one more disk fails, the writes since the stop are lost.",
                  [(f"{title} without redundancy", f"size {pool['size']}, min_size {pool['min_size']}") for title, pool in pools.items()],
                  advice="Add a copy, or stop the pool's clients for the maintenance.")


def warnings(cluster: Cluster, hosts: Sequence[str]) -> Result:
    """Each warning has objects, so that accepting one does not accept another."""
    view = discounted(cluster, hosts)
    lost, down, behind = (each and kinds.never_tolerated(each)
                          for each in (unprotected(cluster, hosts), others_down(cluster, hosts), unrecovered(cluster, hosts)))
    found = [each for each in (lost, down, health.decide(view), flags.decide(view), behind, without_mds(cluster, hosts)) if each and each.objects]
    if not found:
        return Result(OK, f"The cluster can spare {listed(hosts)}.")
    advised = next((each for each in found if each.remedy), found[0])
    return Result(WARNING, " ".join(each.sentence for each in found),
                  [item for each in found for item in each.objects], [item for each in found for item in each.nodes],
                  advised.remedy, advised.advice)


def decide(cluster: Cluster, hosts: Sequence[str]) -> Result:
    going.require(cluster, hosts)
    return maintenance.refusal(cluster, hosts) or spare.refusal_of(cluster, hosts) or warnings(cluster, hosts)


def settled(hosts: Sequence[str]) -> Cluster:
    """Waits out what an earlier host's return, or a failover of the manager, still causes."""
    begun = time.monotonic()
    for _ in polls(SETTLING_SECONDS):
        cluster = read(STATUS, HOSTS, OSDS, MANAGERS, FILESYSTEMS, RECORD)
        awaits_reports = time.monotonic() - begun < NEW_MANAGER_SECONDS and any(
            "unknown" in state for state, _ in cluster.pg_states())
        if not awaits_reports and (stopped_by_drain(cluster, hosts) or not is_settling(cluster, time.time())):
            break
        hasten_reports(cluster)
    return cluster


def ask(nodes: List[str]) -> Result:
    cluster = settled(nodes)
    hosts = [node for node in nodes if not going.is_client(cluster, node)]
    return decide(cluster, hosts) if hosts else Result(OK, f"No Ceph daemon runs on {listed(nodes)}.")


def main(nodes: List[str]) -> Result:
    """While the autoscaler merges PGs, one or two are inactive every few seconds. So it looks again."""
    if not nodes:
        raise Failure("Name at least one host.")
    try:
        for _ in polls(PEERING_SECONDS):
            result = ask(nodes)
            if BRIEF.isdisjoint(dict(result.objects)):
                break
        return result
    except NoQuorum:
        return Result(CRITICAL, "The monitors have no quorum.", [("quorum", "")], advice="Start the monitors that are down.")


if __name__ == "__main__":
    check(main)
