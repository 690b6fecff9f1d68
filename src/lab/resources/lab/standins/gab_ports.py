"""Which GAB ports are open on which nodes, and how many nodes GAB needs to seed."""
import os

import cvm
import node_state


def ports(found: cvm.Cvm) -> dict[str, list[str]]:
    """For each port the nodes that have it open."""
    up = found.seeded()
    members = found.members()
    vcs = cvm.has_vcs()
    opened = {"a": up}
    if vcs:
        opened["b"] = up
    opened["d"] = up
    opened["f"] = [name for name in up if found.node(name).get("cfs", True)]
    if vcs:
        opened["h"] = [name for name in up if found.engine(name) in (cvm.RUNNING, cvm.LEAVING)]
    for port in "muvwy":
        opened[port] = members
    return opened


def open_ports(found: cvm.Cvm, node: str) -> str:
    """Returns the ports with which a node must not go off."""
    return "".join(port for port, nodes in ports(found).items() if port in "fhuvw" and node in nodes)


def nodes_to_seed(node: str) -> int:
    with open(os.path.join(node_state.node_dir(node), "root/etc/gabtab"), encoding="utf-8") as gabtab:
        return int(gabtab.read().rpartition("-n")[2])
