# The state of the cluster, from Pacemaker's own tools.
# uses: script.py
import re
import xml.etree.ElementTree as xml
from typing import Dict, List, Optional

from script import ADDRESSES, FAILED, NOT_HERE, UNKNOWN, call, finish, run

# Each holds the value that Quiesce has replaced. So only Quiesce's own settings are undone.
OWN_STANDBY = "quiesce-standby"
OWN_STOP = "quiesce-stop-all-resources"
UNSET = "unset"
STOP_ALL = "stop-all-resources"


def is_set(element: Optional[xml.Element], flag: str) -> bool:
    return element is not None and element.get(flag) == "true"


class Cluster:
    def __init__(self, status: xml.Element, cib: str) -> None:
        self.status = status
        self.cib = cib
        self.nodes: Dict[str, xml.Element] = {node.attrib["name"]: node for node in status.iterfind("nodes/node[@type='member']")}

    def name_of(self, node: str) -> str:
        """Pacemaker's name for a node of the inventory. One of the two may have a domain."""
        same = [name for name in self.nodes if name in (node, ADDRESSES.get(node))]
        same = same or [name for name in self.nodes if name.split(".")[0] == node.split(".")[0]]
        return same[0] if len(same) == 1 else finish(UNKNOWN, f"Pacemaker has no node {node}, only {', '.join(self.nodes)}.")

    def has_quorum(self) -> bool:
        return is_set(self.status.find("summary/current_dc"), "with_quorum")

    def has_option(self, name: str) -> bool:
        return is_set(self.status.find("summary/cluster_options"), name)

    def is_online(self, name: str) -> bool:
        node = self.nodes[name]
        return is_set(node, "online") and not any(is_set(node, flag) for flag in ("pending", "unclean", "shutdown"))

    def setting(self, name: str, node: str = "") -> Optional[str]:
        place = f"nodes/node[@uname='{node}']" if node else "crm_config"
        pair = xml.fromstring(self.cib).find(f"configuration/{place}//nvpair[@name='{name}']")
        return None if pair is None else pair.get("value")

    def resources(self, node: str = "") -> List[xml.Element]:
        """Without fence devices, which work whether or not they are started."""
        return [resource for resource in self.status.iterfind("resources//resource")
                if not resource.attrib["resource_agent"].startswith("stonith:")
                and (not node or resource.find(f"node[@name='{node}']") is not None)]

    def single(self, node: str = "") -> List[xml.Element]:
        """The resources that run once in the cluster."""
        cloned = self.status.findall("resources/clone//resource") + self.status.findall("resources/bundle//resource")
        return [resource for resource in self.resources(node) if resource not in cloned]

    def failures(self) -> List[str]:
        return sorted({f"{failure.get('op_key')} failed on {failure.get('node')}" for failure in self.status.iterfind("failures/failure")})

    def unsettled(self) -> List[str]:
        """What Pacemaker is doing or about to do. This is what `crm_resource --wait` waits for."""
        pending = [f"{resource.get('pending')} {resource.get('id')}" for resource in self.resources()
                   if resource.get("pending") not in (None, "Monitoring")]
        return pending or actions(self.cib)

    def stopped_without(self, names: List[str]) -> List[str]:
        """The single resources that Pacemaker would stop rather than move if these nodes were in standby."""
        cib = xml.fromstring(self.cib)
        for node in cib.iterfind("configuration/nodes/node"):
            if node.get("uname") in names:
                first = xml.Element("instance_attributes", id=f"quiesce-trial-{node.get('id')}", score="INFINITY")
                xml.SubElement(first, "nvpair", id=f"quiesce-trial-standby-{node.get('id')}", name="standby", value="on")
                node.insert(0, first)
        planned = actions(xml.tostring(cib, encoding="unicode"))
        return [resource.attrib["id"] for resource in self.single() if f"Stop {resource.get('id')}" in planned]


def actions(cib: str) -> List[str]:
    _, heading, summary = run("crm_simulate", "--xml-pipe", "--run", stdin=cib).partition("Transition Summary")
    if not heading:
        finish(UNKNOWN, "crm_simulate has printed no transition summary.")
    return [f"{verb} {name}" for verb, name in re.findall(r"(?m)^\s*\* (\w+)\s+(?:\(\w+\) )?(\S+)", summary)]


def look() -> Optional[Cluster]:
    """Returns nothing until this node has joined: before that, its copy of the CIB may be old."""
    status, cib = call("crm_mon", "--output-as=xml", "--inactive"), call("cibadmin", "--query")
    if status.returncode or cib.returncode:
        return None
    found = Cluster(xml.fromstring(status.stdout), cib.stdout)
    return found if is_set(found.status.find("summary/current_dc"), "present") else None


def cluster() -> Cluster:
    return look() or finish(NOT_HERE, "Pacemaker does not run on this node, or has not joined the cluster.")


def _attribute(name: str, node: str, value: Optional[str]) -> None:
    """Sets or deletes a setting, and reads it back."""
    place = ("--type", "nodes", "--node", node) if node else ("--type", "crm_config")
    run("crm_attribute", *place, "--name", name, *(("--delete",) if value is None else ("--update", value)))
    if cluster().setting(name, node) != value:
        finish(FAILED, f"Pacemaker does not show that {name} is {value or UNSET}.")


def replace(name: str, value: str, record: str, node: str = "") -> None:
    """Changes a setting, after keeping its old value."""
    before = cluster()
    if before.setting(record, node) is None:
        _attribute(record, node, before.setting(name, node) or UNSET)
    _attribute(name, node, value)


def restore(name: str, record: str, node: str = "") -> bool:
    """Returns whether Quiesce had replaced the setting."""
    old = cluster().setting(record, node)
    if old is None:
        return False
    _attribute(name, node, None if old == UNSET else old)
    _attribute(record, node, None)
    return True
