# Edited copies of the CIB, for crm_simulate. They never reach the cluster.
import xml.etree.ElementTree as xml
from typing import Dict, List, Optional, Set


def place(node: str = "", transient: bool = False) -> str:
    """Where the CIB keeps a node's attributes, or the cluster's properties."""
    if not node:
        return "configuration/crm_config"
    return f"status/node_state[@uname='{node}']/transient_attributes" if transient else f"configuration/nodes/node[@uname='{node}']"


def _add(tree: xml.Element, node: xml.Element, values: Dict[str, str]) -> None:
    prefix = f"quiesce-trial-{len(tree.findall('.//instance_attributes'))}"
    first = xml.Element("instance_attributes", id=prefix, score="INFINITY")
    for number, (name, value) in enumerate(sorted(values.items())):
        xml.SubElement(first, "nvpair", id=f"{prefix}-{number}", name=name, value=value)
    node.insert(0, first)


def standby(cib: str, nodes: List[str], value: str) -> str:
    tree = xml.fromstring(cib)
    for name in nodes:
        for node in tree.findall(place(name)):
            _add(tree, node, {"standby": value})
        for pair in tree.iterfind(f"{place(name)}//nvpair[@name='standby']"):
            pair.set("value", value)
        for pair in tree.iterfind(f"{place(name, transient=True)}//nvpair[@name='standby']"):
            pair.set("value", value)
    return xml.tostring(tree, encoding="unicode")


def all_enabled(cib: str, stopped: Set[str]) -> Optional[str]:
    """Without the settings that keep a resource stopped or unpromoted on purpose. Returns nothing if there are none."""
    tree = xml.fromstring(cib)
    original = xml.tostring(tree)
    for pair in tree.iterfind("configuration//meta_attributes/nvpair"):
        name, value = pair.get("name"), pair.get("value", "").lower()
        if name == "target-role" and value in ("stopped", "unpromoted", "slave"):
            pair.set("value", "Started")
        if name in ("clone-max", "promoted-max", "master-max") and value == "0":
            pair.set("value", "1")
    # The passive site of a geo cluster has no primary, because another site holds the ticket.
    for constraints in tree.iterfind("configuration/constraints"):
        for ticket in constraints.findall("rsc_ticket"):
            if ticket.get("rsc-role") in ("Promoted", "Master"):
                constraints.remove(ticket)
    if xml.tostring(tree) == original:
        return None
    # An agent sets its promotion score when it starts, and a simulation runs no agent.
    for node in tree.findall("configuration/nodes/node"):
        _add(tree, node, {f"master-{name}": "1" for name in stopped})
    return xml.tostring(tree, encoding="unicode")
