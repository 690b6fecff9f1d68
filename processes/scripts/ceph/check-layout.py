#!/usr/bin/env python3
# Names the features of the cluster with which the runbooks have not been tested.
# uses: cluster.py copies.py plugin.py units.py
# Arguments: shutdown, or reboot NODE...
from typing import Iterator, List, Tuple

from cluster import FILESYSTEMS, GATEWAYS, OSDS, STATUS, Cluster, read
from copies import is_stretched
from plugin import OK, WARNING, Failure, Result, check
from units import KINDS

TESTED_RELEASES = ("pacific", "reef")
ORCHESTRATORS = {"cephadm": "tested only without containers", "rook": "nothing drains its pods"}
# The pools whose clients clients.py finds, and Ceph's own.
KNOWN_APPLICATIONS = {"rbd", "cephfs", "rgw", "nfs", "mgr", "mgr_devicehealth"}
ALLOW_STANDBY_REPLAY = 32

Features = Iterator[Tuple[str, str]]


def of_daemons(cluster: Cluster) -> Features:
    release = cluster[STATUS]["monmap"]["min_mon_release_name"]
    if release not in TESTED_RELEASES:
        yield f"release {release}", ""
    if release != cluster[OSDS]["require_osd_release"]:
        yield "unfinished upgrade", f"require_osd_release is {cluster[OSDS]['require_osd_release']}"
    for module in sorted(ORCHESTRATORS.keys() & cluster[STATUS]["mgrmap"]["modules"]):
        yield f"orchestrator {module}", ORCHESTRATORS[module]
    # Ceph's own daemons can appear in the service map after their start.
    for kind in sorted(cluster[STATUS]["servicemap"]["services"].keys() - KINDS):
        yield f"service {kind}", "" if kind in GATEWAYS else "nothing keeps its last daemon from stopping"


def of_storage(cluster: Cluster, is_shutdown: bool) -> Features:
    pools = cluster[OSDS]["pools"]
    if any(map(is_stretched, pools)):
        yield "stretched pools", ""
    if any(pool["cache_mode"] != "none" for pool in pools):
        yield "cache tiering", ""
    if len(cluster.filesystems()) > 1:
        yield "several file systems", ""
    if any(filesystem["flags"] & ALLOW_STANDBY_REPLAY for filesystem in cluster.filesystems().values()):
        yield "standby-replay", ""
    for pool in pools:
        applications = set(pool["application_metadata"])
        if is_shutdown and (not applications or applications - KNOWN_APPLICATIONS):
            yield f"pool {pool['pool_name']}", "the shutdown does not see clients that use librados directly"


def decide(cluster: Cluster, is_shutdown: bool) -> Result:
    found = [*of_daemons(cluster), *of_storage(cluster, is_shutdown)]
    if not found:
        return Result(OK, "The runbooks have been tested with this layout.")
    return Result(WARNING, "The runbooks have not been tested on a real cluster with this layout.", found,
                  advice="Try the runbook on a test cluster first, and watch this run.")


def main(arguments: List[str]) -> Result:
    if arguments[:1] not in (["shutdown"], ["reboot"]):
        raise Failure(f"Expected shutdown or reboot NODE..., but got: {' '.join(arguments) or 'nothing'}.")
    return decide(read(STATUS, OSDS, FILESYSTEMS), arguments[0] == "shutdown")


if __name__ == "__main__":
    check(main)
