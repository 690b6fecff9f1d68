# The settings of a file system that matter to the runbooks, and the MDS daemons that could take over its ranks.
# uses: cluster.py plugin.py
from typing import Any, Dict, List, Optional, Sequence

from cluster import FILESYSTEMS, NOT_JOINABLE, Cluster
from plugin import CRITICAL, Result, listed

# The bits of a file system's flags, as in Ceph's ceph_fs.h.
ALLOW_STANDBY_REPLAY, REFUSE_CLIENT_SESSION, REFUSE_STANDBY_FOR_ANOTHER_FS = 32, 64, 128
NO_AFFINITY = -1


def ids(cluster: Cluster) -> Dict[str, int]:
    """A file system keeps its id when it is renamed, and a new one of the same name gets another."""
    return {each["mdsmap"]["fs_name"]: each["id"] for each in cluster[FILESYSTEMS]["filesystems"]}


def having(cluster: Cluster, flag: int) -> List[str]:
    return [name for name, filesystem in cluster.filesystems().items() if filesystem["flags"] & flag]


def taken_down(cluster: Cluster) -> List[str]:
    """`fs set NAME down true` sets max_mds to 0."""
    return [name for name, filesystem in cluster.filesystems().items() if filesystem["max_mds"] == 0]


def offline(cluster: Cluster) -> List[str]:
    """One that is only marked as not joinable serves for as long as its MDS runs."""
    return [name for name in cluster.filesystems_down() if name in taken_down(cluster) or not cluster.ranks(name)]


def followers(cluster: Cluster, name: str) -> List[Any]:
    return [mds for mds in cluster.filesystems()[name]["info"].values() if mds["state"] == "up:standby-replay"]


def standbys(cluster: Cluster, name: str) -> List[str]:
    """Returns the idle daemons that this file system would accept."""
    takes_any = name not in having(cluster, REFUSE_STANDBY_FOR_ANOTHER_FS)
    return [f"mds.{mds['name']}" for mds in cluster[FILESYSTEMS]["standbys"]
            if "laggy_since" not in mds and (takes_any or mds["join_fscid"] in (NO_AFFINITY, ids(cluster)[name]))]


def starting(cluster: Cluster) -> Dict[str, str]:
    """Returns the progress of each file system that lacks ranks. They start one by one, as long as standbys are left."""
    found = {}
    for name, filesystem in cluster.filesystems().items():
        active, ranks = list(cluster.ranks(name).values()).count("up:active"), len(filesystem["in"])
        needed = max(1, ranks, min(filesystem["max_mds"], ranks + len(standbys(cluster, name))))
        if active < needed and name not in cluster.filesystems_down():
            found[name] = f"{active} of {needed} ranks active"
    return found


def refusal(cluster: Cluster, hosts: Sequence[str]) -> Optional[Result]:
    """`mds ok-to-stop` only counts the standbys. It ignores the settings that keep them from serving the clients."""
    own = cluster.daemons_on(hosts)
    for name, filesystem in cluster.filesystems().items():
        going = {mds["rank"] for mds in filesystem["info"].values() if f"mds.{mds['name']}" in own.intersection(cluster.ranks(name))}
        followed = {mds["rank"] for mds in followers(cluster, name) if f"mds.{mds['name']}" not in own}
        lacks_standbys = len(going - followed) > len(set(standbys(cluster, name)) - own)
        for flag, applies, harm, remedy in (
                (NOT_JOINABLE, going, "is not joinable, so no standby would replace", "joinable true"),
                (REFUSE_CLIENT_SESSION, going, "has refuse_client_session, so its clients could not reconnect without",
                 "refuse_client_session false"),
                (REFUSE_STANDBY_FOR_ANOTHER_FS, lacks_standbys, "has no standby of its own to replace",
                 "refuse_standby_for_another_fs false")):
            if applies and filesystem["flags"] & flag:
                return Result(CRITICAL, f"CephFS {name} {harm} the MDS of {listed(hosts)}.", [(f"CephFS {name}", "")],
                              advice=f"If nobody needs this setting, run: ceph fs set {name} {remedy}")
    return None
