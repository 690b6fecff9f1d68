"""The two disks of each disk group, and the mirrors on them: Flexible Storage Sharing and failed disks.

A disk that a node exports is REMOTE on the others, and gone while that node is out of the cluster. Its plexes return some time after
the join, as vxattachd does it: first nothing shows, then they are attached.
"""
from typing import Optional, Tuple

import cvm
import inferred_vxvm
import node_state

CURRENT = ("ENABLED", "ACTIVE", "RW")
WITHOUT_DISK = ("DISABLED", "NODEVICE", "RW")
ATTACHING = ("ENABLED", "STALE", "WO")


def affected(found: cvm.Cvm, fault: str, group: str, disk: int) -> Optional[Tuple[str, dict]]:
    """Returns the node that has this fault for the disk, and the fault's parameters."""
    for node, each in found.anywhere(fault):
        if each["parameters"]["group"] == group and int(each["parameters"]["disk"]) == disk:
            return node, each["parameters"]
    return None


def plex_state(found: cvm.Cvm, group: str, disk: int) -> Tuple[str, str, str]:
    """Returns the kernel state, the state and the mode of the plexes on a disk."""
    if affected(found, "disk-failed", group, disk) is not None:
        return WITHOUT_DISK
    exported = affected(found, "exports-disk", group, disk)
    if exported is None:
        return CURRENT
    node, parameters = exported
    if not found.is_member(node) or not found.is_up(node):
        return WITHOUT_DISK
    since_join = node_state.now() - found.node(node).get("joinedAt", 0)
    takes = node_state.imposed(float(parameters["reattachSeconds"]))
    if since_join >= takes:
        return CURRENT
    return WITHOUT_DISK if since_join < takes / 2 else ATTACHING


def disk_columns(found: cvm.Cvm, group: str, disk: int) -> str:
    """Returns the columns of a dm record behind the name."""
    if plex_state(found, group, disk) == WITHOUT_DISK:
        return "-            -        -        -        NODEVICE"
    exported = affected(found, "exports-disk", group, disk)
    is_remote = exported is not None and exported[0] != node_state.NODE
    return "%-12s auto     65536    419360512 %s" % ("disk_%d" % disk, inferred_vxvm.REMOTE_DISK if is_remote else "-")
