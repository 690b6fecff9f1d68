# The state of the cluster, from Pacemaker's own tools.
# uses: script.py whatif.py
import re
import tempfile
import xml.etree.ElementTree as xml
from functools import lru_cache
from pathlib import Path
from typing import Dict, List, Optional, Set, Tuple, Union

import whatif
from script import ADDRESSES, FAILED, NOT_HERE, UNKNOWN, call, eventually, finish, run

# Each holds the value that Quiesce has replaced. So only Quiesce's own settings are undone.
OWN_STANDBY = "quiesce-standby"
OWN_STOP = "quiesce-stop-all-resources"
UNSET = "unset"
STOP_ALL = "stop-all-resources"
# A node attribute with the services that were known to be down for the time of its drain.
EXPECTED_DOWN = "quiesce-expected-down"

# A service is a resource's id. With this suffix, it is the promoted role of that resource.
PRIMARY = "/primary"
PROMOTED, UNPROMOTED = ("Promoted", "Master"), ("Unpromoted", "Slave")
CHANGING = ("Starting", "Stopping", "Migrating", "Promoting", "Demoting")
SERVING = ("Started", "Migrating", "Promoting", "Demoting") + PROMOTED + UNPROMOTED
# Some moves take several transitions, and a few configurations never come to rest.
MAX_TRANSITIONS = 4


def is_set(element: Optional[xml.Element], flag: str) -> bool:
    return element is not None and element.get(flag) == "true"


def is_true(value: Optional[str]) -> bool:
    return (value or "").lower() in ("true", "on", "yes", "y", "1")


def is_primary(service: str) -> bool:
    return service.endswith(PRIMARY)


def title(service: str) -> str:
    """It has no instance number, because Pacemaker may choose another instance each time."""
    return f"the primary of {service[:-len(PRIMARY)]}" if is_primary(service) else re.sub(r"(.*):\d+$", r"an instance of \1", service)


def outage(service: str) -> str:
    return f"{service[:-len(PRIMARY)]} has no primary" if is_primary(service) else f"{service} is stopped"


class Cluster:
    def __init__(self, status: xml.Element, cib: str) -> None:
        self.status = status
        self.cib = cib
        self.tree = _parse(cib, "cibadmin")
        self.nodes: Dict[str, xml.Element] = {node.attrib["name"]: node for node in status.iterfind("nodes/node[@type='member']")}

    def find(self, node: str) -> Optional[str]:
        """Pacemaker's name for a node of the inventory. One of the two may have a domain, but no name stands for two nodes."""
        names = [known.attrib["name"] for known in self.status.iterfind("nodes/node")]
        same = [name for name in names if name in (node, ADDRESSES.get(node))]
        same = same or [name for name in names if name.split(".")[0] == node.split(".")[0] and name not in ADDRESSES]
        return same[0] if len(same) == 1 else None

    def name_of(self, node: str) -> str:
        name = self.find(node) or finish(UNKNOWN, f"Pacemaker has no node {node}, only {', '.join(self.nodes)}.")
        if name not in self.nodes:
            finish(UNKNOWN, f"{node} is a remote or guest node, and those are not supported. List only full cluster nodes in the inventory.")
        return name

    def has_quorum(self) -> bool:
        return is_set(self.status.find("summary/current_dc"), "with_quorum")

    def has_option(self, name: str) -> bool:
        return is_set(self.status.find("summary/cluster_options"), name)

    def is_online(self, name: str) -> bool:
        node = self.nodes[name]
        return is_set(node, "online") and not any(is_set(node, flag) for flag in ("pending", "unclean", "shutdown"))

    def unclean(self) -> List[str]:
        return [name for name, node in self.nodes.items() if is_set(node, "unclean")]

    def is_drained(self, name: str) -> bool:
        """Whether Quiesce has set a standby that nobody has ended."""
        return self.setting(OWN_STANDBY, name) is not None and is_true(self.setting("standby", name))

    def setting(self, name: str, node: str = "", transient: bool = False) -> Optional[str]:
        pair = self.tree.find(f"{whatif.place(node, transient)}//nvpair[@name='{name}']")
        return None if pair is None else pair.get("value")

    def resources(self, node: str = "") -> List[xml.Element]:
        """Without fence devices, which work whether or not they are started."""
        return [resource for resource in self.status.iterfind("resources//resource")
                if not resource.attrib["resource_agent"].startswith("stonith:")
                and (not node or _is_on(resource, node))]

    def single(self, node: str = "") -> List[xml.Element]:
        """The resources that run once in the cluster."""
        cloned = self.status.findall("resources/clone//resource") + self.status.findall("resources/bundle//resource")
        return [resource for resource in self.resources(node) if resource not in cloned]

    def failures(self) -> List[str]:
        return sorted({f"{failure.get('op_key')} failed on {failure.get('node')}" for failure in self.status.iterfind("failures/failure")})

    def in_progress(self) -> List[str]:
        return [f"{resource.get('role')} {resource.get('id')}" for resource in self.resources() if resource.get("role") in CHANGING]

    def unsettled(self) -> List[str]:
        """What Pacemaker is doing or about to do. This is what `crm_resource --wait` waits for."""
        return self.in_progress() or actions(self.cib)

    def hosted(self, node: str) -> List[xml.Element]:
        """The resources on a node, and in the guest nodes and bundles that it runs."""
        own = self.resources(node)
        ids = {resource.attrib["id"] for resource in own}
        guests = [guest.attrib["name"] for guest in self.status.iterfind("nodes/node") if guest.get("id_as_resource") in ids]
        return own + [resource for guest in guests for resource in self.resources(guest)]

    def _service_names(self) -> Dict[xml.Element, str]:
        """All copies of a clone provide one service. So do the containers that Pacemaker makes for a bundle."""
        configured = {primitive.get("id") for primitive in self.tree.iterfind("configuration/resources//primitive")}
        names = {resource: re.sub(r":\d+$", "", resource.attrib["id"]) for resource in self.resources()}
        containers = {resource: bundle.attrib["id"] for bundle in self.status.iterfind("resources/bundle") for resource in bundle.iter("resource")
                      if resource.attrib["id"].startswith(f"{bundle.get('id')}-{bundle.get('type')}-")}
        return {**containers, **{resource: name for resource, name in names.items() if name in configured}}

    def services(self, node: str = "") -> Set[str]:
        """What is in service. Each instance of a globally unique clone counts too, because no other can replace it."""
        here = set(self.hosted(node) if node else self.resources())
        unique = set(self.status.iterfind("resources/clone[@unique='true']//resource"))
        found = set()
        for resource, name in self._service_names().items():
            role = resource.get("role")
            if role not in SERVING + CHANGING + ("Stopped",):
                finish(UNKNOWN, f"crm_mon shows {name} in the role {role}, which this script does not know.")
            if resource in here and role in SERVING and is_set(resource, "active") and not is_set(resource, "failed"):
                found.add(name)
                if resource in unique:
                    found.add(resource.attrib["id"])
                if role in PROMOTED:
                    found.add(name + PRIMARY)
        return found

    def down(self) -> Set[str]:
        """The services that are missing, except those that the operator has disabled and those that depend on them."""
        wanted = set()
        for resource, name in self._service_names().items():
            target = resource.get("target_role", "").capitalize()
            if target != "Stopped":
                wanted.add(name)
                if resource.get("role") in UNPROMOTED and target not in UNPROMOTED:
                    wanted.add(name + PRIMARY)
        serving = self.services()
        missing = wanted - serving
        enabled = whatif.all_enabled(self.cib, set(self._service_names().values()) - serving) if missing else None
        return missing - (simulate(enabled).services() - simulate(self.cib).services()) if enabled else missing

    def without(self, names: List[str]) -> "Cluster":
        """The cluster as it would be with these nodes in standby."""
        return simulate(whatif.standby(self.cib, names, "on"))

    def stopped_without(self, names: List[str]) -> List[str]:
        """The services that need these nodes, also if Quiesce has drained them already."""
        after = self.without(names)
        if self.services() <= after.services() and not after.down():
            return []
        before = simulate(whatif.standby(self.cib, [name for name in names if self.is_drained(name)], "off"))
        return sorted((before.services() - after.services()) | (self.services() & after.down()))

    def unmanaged(self, names: List[str]) -> List[str]:
        """Says which resources on these nodes Pacemaker will neither stop nor move, and why."""
        return sorted({f"{resource.get('id')} ({self._why_unmanaged(resource, name)})"
                       for name in names for resource in self.resources(name) if not is_set(resource, "managed")})

    def _why_unmanaged(self, resource: xml.Element, node: str) -> str:
        if self.has_option("maintenance-mode"):
            return "the cluster is in maintenance mode"
        if is_set(self.nodes.get(node), "maintenance"):
            return f"{node} is in maintenance mode"
        return "blocked after a failure" if is_set(resource, "failed") and is_set(resource, "blocked") else "unmanaged"


def _is_on(resource: xml.Element, node: str) -> bool:
    """After a failed migration, crm_mon may still list the node of a resource that has stopped."""
    return resource.find(f"node[@name='{node}']") is not None and (resource.get("role") != "Stopped" or is_set(resource, "failed"))


def _parse(text: str, tool: str) -> xml.Element:
    try:
        return xml.fromstring(text)
    except xml.ParseError as error:
        finish(UNKNOWN, f"The output of {tool} is not XML ({error}): {text[:200]}")


@lru_cache(maxsize=8)
def _read(cib: str) -> Cluster:
    """crm_mon reads a copy of the CIB, so that both show the same instant."""
    with tempfile.TemporaryDirectory(prefix="quiesce-") as folder:
        file = Path(folder, "cib.xml")
        file.write_text(cib, encoding="utf-8")
        status = call("env", f"CIB_file={file}", "crm_mon", "--output-as=xml", "--inactive")
    if status.returncode:
        error = status.stderr or re.sub(r"<[^>]*>", " ", status.stdout)
        hint = "Quiesce needs Pacemaker 2.0.3 or later. " if "output-as" in error else ""
        finish(UNKNOWN, f"{hint}crm_mon ended with exit code {status.returncode}: {error}")
    return Cluster(_parse(status.stdout, "crm_mon"), cib)


@lru_cache(maxsize=8)
def _summary(cib: str) -> str:
    output = run("crm_simulate", "--xml-pipe", "--run", stdin=cib)
    _, heading, summary = output.partition("Transition Summary")
    return summary if heading else finish(UNKNOWN, f"crm_simulate has printed no transition summary: {output[:200]}")


@lru_cache(maxsize=16)
def _transition(cib: str) -> Tuple[bool, str]:
    """Whether Pacemaker's next transition does anything, and the CIB after it."""
    with tempfile.TemporaryDirectory(prefix="quiesce-") as folder:
        file = Path(folder, "cib.xml")
        result = call("crm_simulate", "--xml-pipe", "--simulate", f"--save-output={file}", stdin=cib)
        _, heading, executed = result.stdout.lower().partition("executing cluster transition")
        # A transition is "terminated" when the rest of it waits for a blocked action. The real cluster gets just as far.
        if not heading or (result.returncode and "Transition failed: terminated" not in result.stdout + result.stderr):
            finish(UNKNOWN, f"crm_simulate has simulated no transition (exit code {result.returncode}): {result.stderr or result.stdout[:200]}")
        return "* resource action:" in executed or "* fencing " in executed, file.read_text(encoding="utf-8")


def actions(cib: str) -> List[str]:
    """Nothing once only blocked actions are left, and those that wait for them. Pacemaker lists these, but never takes them."""
    summary = _summary(cib)
    if "blocked" in summary and not _transition(cib)[0]:
        return []
    return [f"{verb} {name}" for verb, name in re.findall(r"(?m)^\s*\* (\S+)\s+(?:\(\w+\) )?(\S+)", summary)]


def simulate(cib: str) -> Cluster:
    """The cluster once Pacemaker has done all that this CIB asks for, if no action fails."""
    for _ in range(MAX_TRANSITIONS):
        has_acted, cib = _transition(cib)
        if not has_acted:
            break
    return _read(cib)


def query() -> Union[Cluster, str]:
    """The cluster, or the reason why this node cannot show it. Until a node has joined, its copy of the CIB may be old."""
    cib = call("cibadmin", "--query")
    if cib.returncode:
        return f"Pacemaker does not run on this node, or does not answer (cibadmin, exit code {cib.returncode}: {cib.stderr.strip()})"
    found = _read(cib.stdout)
    return found if is_set(found.status.find("summary/current_dc"), "present") else "Pacemaker has not joined the cluster"


def look() -> Optional[Cluster]:
    found = query()
    return found if isinstance(found, Cluster) else None


def why_silent() -> str:
    found = query()
    return "" if isinstance(found, Cluster) else f"{found}."


def cluster() -> Cluster:
    found = query()
    return found if isinstance(found, Cluster) else finish(NOT_HERE, f"{found}.")


def rejoined() -> Cluster:
    """For use after a change: it waits out an election, and never passes the work on to another node."""
    found = look()
    if found is None and eventually(look, 60):
        found = look()
    return found or finish(FAILED, f"The cluster no longer answers. {why_silent()}")


def write(name: str, node: str, value: Optional[str], transient: bool = False) -> None:
    """Sets or deletes a setting, and reads it back."""
    place = ("--type", "status" if transient else "nodes", "--node", node) if node else ("--type", "crm_config")
    run("crm_attribute", *place, "--name", name, *(("--delete",) if value is None else ("--update", value)))
    if not eventually(lambda: rejoined().setting(name, node, transient) == value, 10):
        finish(FAILED, f"Pacemaker does not show that {name} is {value or UNSET}.")


def replace(name: str, value: str, record: str, node: str = "", transient: bool = False) -> None:
    """Changes a setting, after keeping its old value for as long as the setting itself lasts."""
    before = rejoined()
    if before.setting(record, node, transient) is None:
        write(record, node, before.setting(name, node, transient) or UNSET, transient)
    write(name, node, value, transient)


def restore(name: str, record: str, node: str = "", transient: bool = False) -> bool:
    """Returns whether Quiesce had replaced the setting."""
    old = rejoined().setting(record, node, transient)
    if old is None:
        return False
    write(name, node, None if old == UNSET else old, transient)
    write(record, node, None, transient)
    return True
