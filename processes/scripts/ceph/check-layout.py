#!/usr/bin/env python3
# Names the features of the cluster with which the runbooks have not been tested.
# uses: cluster.py copies.py plugin.py units.py
# Arguments: shutdown, or reboot NODE...
from typing import Iterator, List, Tuple

from cluster import GATEWAYS, OSDS, STATUS, Cluster, read
from copies import is_stretched
from plugin import OK, WARNING, Failure, Result, check
from units import KINDS

TESTED_RELEASES = ("pacific", "reef")
# Each detail says what could go wrong, and what to check by hand.
ORCHESTRATORS = {"cephadm": "it may redeploy a daemon during the run. Check that ceph orch upgrade status shows no upgrade",
                 "rook": "nothing drains its pods or stops them in order. Follow Rook's own procedure"}
GATEWAY = "its clients may not fail over. Check that each has a working path to a second gateway"
OTHER_SERVICE = "its last daemon may stop, and is not waited for. Check ceph status for it before and afterwards"
# The pools whose clients clients.py finds, and Ceph's own.
KNOWN_APPLICATIONS = {"rbd", "cephfs", "rgw", "nfs", "mgr", "mgr_devicehealth"}

Features = Iterator[Tuple[str, str]]


def of_daemons(cluster: Cluster) -> Features:
    release = cluster[STATUS]["monmap"]["min_mon_release_name"]
    if release not in TESTED_RELEASES:
        yield f"release {release}", "a changed answer of Ceph may stop the run halfway. Compare this plan with ceph status"
    if release != cluster[OSDS]["require_osd_release"]:
        yield "unfinished upgrade", (f"require_osd_release is {cluster[OSDS]['require_osd_release']}, and a boot may upgrade "
                                     "daemons out of order. Check ceph versions")
    for module in sorted(ORCHESTRATORS.keys() & cluster[STATUS]["mgrmap"]["modules"]):
        yield f"orchestrator {module}", ORCHESTRATORS[module]
    # Ceph's own daemons can appear in the service map after their start.
    for kind in sorted(cluster[STATUS]["servicemap"]["services"].keys() - {*KINDS, "rgw"}):
        yield f"service {kind}", GATEWAY if kind in GATEWAYS else OTHER_SERVICE


def of_storage(cluster: Cluster, is_shutdown: bool) -> Features:
    pools = cluster[OSDS]["pools"]
    if any(map(is_stretched, pools)) and not cluster[OSDS].get("stretch_mode", {}).get("stretch_mode_enabled"):
        yield "stretched pools", "without stretch mode, monitors are not counted by site. Check that each site keeps one"
    if any(pool["cache_mode"] != "none" for pool in pools):
        yield "cache tiering", "the cache is not flushed, so new writes exist only there. Check the size of its pool"
    for pool in pools:
        applications = set(pool["application_metadata"])
        if is_shutdown and (not applications or applications - KNOWN_APPLICATIONS):
            yield f"pool {pool['pool_name']}", "clients that use librados directly are not seen, and would hang. Stop them yourself"


def decide(cluster: Cluster, is_shutdown: bool) -> Result:
    found = [*of_daemons(cluster), *of_storage(cluster, is_shutdown)]
    if not found:
        return Result(OK, "The runbooks have been tested with this layout.")
    return Result(WARNING, "The runbooks have not been tested on a real cluster with this layout.", found,
                  advice="Try the runbook on a test cluster first, and watch this run.")


def main(arguments: List[str]) -> Result:
    if arguments[:1] not in (["shutdown"], ["reboot"]):
        raise Failure(f"Expected shutdown or reboot NODE..., but got: {' '.join(arguments) or 'nothing'}.")
    return decide(read(STATUS, OSDS), arguments[0] == "shutdown")


if __name__ == "__main__":
    check(main)
