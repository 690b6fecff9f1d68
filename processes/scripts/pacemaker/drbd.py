# The copies of DRBD's volumes, as this node sees them. `drbdsetup status --verbose` has the same fields in DRBD 8.4 and 9.
# uses: crm.py
import os
import re
from typing import Dict, List, NamedTuple, Set

import crm
from script import CRITICAL, NOT_HERE, UNKNOWN, finish, run

HERE = os.environ.get("QUIESCE_NODE", "")
CURRENT = "UpToDate"
# DRBD 8.4 has one peer, and does not name it.
UNNAMED = "peer"
RESOURCE = re.compile(r"(?m)^[^\s#].*(?:\n .*)*")
PEER = re.compile(r"(?m)^  (?=[^\s:]+\s)")


class Copy(NamedTuple):
    node: str
    disk: str
    # It has no disk by design, as a tiebreaker.
    is_client: bool
    is_syncing: bool


class Resource(NamedTuple):
    name: str
    # Whether this node is the primary, or is connected to one.
    sees_primary: bool
    # The copies of each volume, that of this node first.
    volumes: List[List[Copy]]


def _copies(node: str, text: str, prefix: str) -> Dict[str, Copy]:
    volumes = [dict(re.findall(r"(\S+?):(\S+)", part)) for part in re.split(r"\s(?=volume:)", text)[1:]]
    return {each["volume"]: Copy(node, each[prefix + "disk"], each.get(prefix + "client") == "yes", "Sync" in each.get("replication", ""))
            for each in volumes}


def _resource(text: str) -> Resource:
    local, *peers = PEER.split(text)
    own = _copies(HERE, local, "")
    if not own:
        finish(UNKNOWN, f"drbdsetup status shows no volume in: {text[:200]}")
    others = [_copies(peer.split()[0], peer, "peer-") for peer in peers]
    return Resource(local.split()[0], "role:Primary" in text.split(),
                    [[copy] + [peer[volume] for peer in others if volume in peer] for volume, copy in own.items()])


def resources() -> List[Resource]:
    """drbdsetup would load the kernel module, so it is asked only if that is there."""
    text = run("drbdsetup", "status", "--verbose") if os.path.exists("/proc/drbd") else ""
    return [_resource(part) for part in RESOURCE.findall(text)]


def _managed(cluster: crm.Cluster) -> Dict[str, str]:
    """DRBD's name for each resource of Pacemaker that runs it."""
    return {primitive.attrib["id"]: pair.attrib["value"] for primitive in cluster.tree.iterfind("configuration/resources//primitive[@type='drbd']")
            for pair in primitive.iterfind("instance_attributes/nvpair[@name='drbd_resource']")}


def _running(cluster: crm.Cluster, names: List[str], role: str = "") -> Set[str]:
    return {resource for service, resource in _managed(cluster).items() for name in names if service + role in cluster.services(name)}


def _is_cut_off(cluster: crm.Cluster, resource: Resource) -> bool:
    """A secondary that has lost its primary misses writes, but may still call itself UpToDate."""
    return not resource.sees_primary and resource.name in _running(cluster, list(cluster.nodes), crm.PRIMARY)


def not_current(cluster: crm.Cluster) -> List[str]:
    """Says which copies on this node have not caught up."""
    found = resources()
    cut_off = [f"DRBD {each.name} is not connected to its primary" for each in found if _is_cut_off(cluster, each)]
    return cut_off or sorted({f"DRBD {each.name} is {own.disk}" for each in found for own, *_ in each.volumes if own.disk != CURRENT and not own.is_client})


def require_current_copies(cluster: crm.Cluster, going: List[str]) -> None:
    """Refuses unless each volume keeps a current copy. Leaves the question to another node if that sees more of DRBD."""
    found = resources()
    unseen = _running(cluster, going if found else list(cluster.nodes)) - {each.name for each in found}
    if unseen:
        finish(NOT_HERE, f"DRBD {', '.join(sorted(unseen))} does not run on this node.")

    def goes(copy: Copy) -> bool:
        if copy.node == UNNAMED:
            return any(name != cluster.find(HERE) for name in going)
        return cluster.find(copy.node) in going or copy.node.split(".")[0] in [name.split(".")[0] for name in going]

    for resource in found:
        is_cut_off = _is_cut_off(cluster, resource)
        for copies in resource.volumes:
            staying = [copy for copy in copies if not goes(copy)]
            if staying != copies and (is_cut_off or not any(copy.disk == CURRENT for copy in staying)):
                states = "this node is not connected to the primary" if is_cut_off else ", ".join(f"{copy.node} is {copy.disk}" for copy in copies)
                finish(CRITICAL, f"Without {', '.join(going)}, DRBD {resource.name} has no current copy: {states}.", f"object: DRBD {resource.name}",
                       *(["wait: yes"] if any(copy.is_syncing for copy in copies) else []),
                       "advice: Wait until another copy is UpToDate, or repair its disk or its connection.")
