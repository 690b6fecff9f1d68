"""The clusters, and what they say about themselves."""
import calendar
import math
import re
import time
import xml.etree.ElementTree as xml
from dataclasses import dataclass
from pathlib import Path

from harness import Cluster, Event, HarnessError, Host, Image, Node, Power, Writer, network, units, wait_for, witness

FILES = Path(__file__).parent / "files"
SERVICE_ADDRESS = network.address(50)
SETTLE = "crm_resource --wait --timeout 300s"
# Pacemaker and its agents keep their own notes in these attributes.
BOOKKEEPING = ("#", "last-lrm-refresh", "fail-count-", "last-failure-", "master-")

IMAGE = Image(
    "pacemaker", ("corosync", "pacemaker", "pacemaker-cli-utils", "resource-agents", "fence-agents"),
    # Only the fence agents for clouds need these large folders.
    before="printf 'path-exclude=/usr/lib/python3/dist-packages/%s/*\\n' botocore/data googleapiclient/discovery_cache/documents"
           " >/etc/dpkg/dpkg.cfg.d/clouds")


@dataclass(frozen=True)
class Layout:
    nodes: int = 3
    at_boot: bool = True
    fencing: bool = True
    long_ids: bool = False


@dataclass
class Span:
    """When and where the service ran."""
    start: float
    end: float
    node: Node


class Meadow(Cluster):
    """The clone `pump`, and the group `shop` of an address and the service `till`. A client sends numbers to that address."""
    stack = "pacemaker"
    image = IMAGE
    resources = "shop.xml"
    clone = "pump"
    movable = "--resource shop"

    def __init__(self, layout: Layout = Layout()) -> None:
        super().__init__()
        self.layout = layout

    def install(self) -> None:
        for name in ("clover", "daisy", "thyme")[:self.layout.nodes]:
            self._furnish(self.add_node(name, power="ipmi" if name == "daisy" else "redfish"))
        self.configure_corosync("two_node: 1" if self.layout.nodes == 2 else "")
        self.writer = Writer(self.add_host("press"))
        self.writer.host.disk.copy(FILES / "writer.py", "/usr/local/bin/writer", 0o755)
        self.writer.host.add_unit("writer.service", f"[Service]\nExecStart=/usr/local/bin/writer {' '.join(self.addresses())}\n")
        self.start()
        wait_for("all nodes to join", lambda: len(self.online()) == len(self.nodes), every=3)
        self.nodes[0].run("cibadmin --modify --allow-create --scope configuration --xml-pipe", self._configuration())
        self.wait_until_whole()

    def addresses(self) -> list[str]:
        return [SERVICE_ADDRESS]

    def _furnish(self, node: Node) -> None:
        witness.watch(node, "corosync", "pacemaker")
        witness.start_late(node, "corosync", "pacemaker")
        node.disk.copy(FILES / "till.py", "/usr/local/bin/till", 0o755)
        node.disk.copy(FILES / "ledger.sh", "/usr/lib/ocf/resource.d/test/ledger", 0o755)
        for unit in "till.service", "pump.service":
            node.add_unit(unit, (FILES / unit).read_text(), wanted_by=None)
        if not self.layout.at_boot:
            node.disable("corosync.service")
            node.disable("pacemaker.service")

    def configure_corosync(self, quorum_option: str) -> None:
        """Takes effect at the next boot."""
        first_id, transport = (1084783000, "udpu") if self.layout.long_ids else (0, "knet")
        members = "".join(f"  node {{\n    name: {node}\n    nodeid: {first_id + node.number}\n    ring0_addr: {node.address}\n  }}\n"
                          for node in self.nodes)
        text = (FILES / "corosync.conf").read_text() % {"transport": transport, "quorum": quorum_option, "nodes": members}
        for node in self.nodes:
            node.disk.write("/etc/corosync/corosync.conf", text)

    def _configuration(self) -> str:
        def add_set(parent: xml.Element, tag: str, name: str, values: dict[str, object]) -> None:
            pairs = xml.SubElement(parent, tag, id=name)
            for key, value in values.items():
                xml.SubElement(pairs, "nvpair", id=f"{name}-{key}", name=key, value=str(value))

        root = xml.fromstring((FILES / self.resources).read_text() % {"address": SERVICE_ADDRESS})
        for node in self._fenceable():
            device = xml.SubElement(root[0], "primitive", {"id": f"fence-{node}", "class": "stonith", "type": "fence_ipmilan"})
            add_set(device, "instance_attributes", f"fence-{node}-options", {
                "ip": node.bmc.address, "username": node.bmc.user, "password": node.bmc.password, "lanplus": 1,
                "cipher": node.bmc.cipher_suite, "pcmk_host_list": node})
        add_set(xml.SubElement(root, "crm_config"), "cluster_property_set", "cib-bootstrap-options",
                {"stonith-enabled": str(self.layout.fencing).lower()})
        add_set(xml.SubElement(root, "rsc_defaults"), "meta_attributes", "defaults", {"resource-stickiness": 100})
        add_set(xml.SubElement(root, "op_defaults"), "meta_attributes", "timeouts", {"timeout": "120s"})
        return xml.tostring(root, encoding="unicode")

    def _fenceable(self) -> list[Node]:
        return self.nodes if self.layout.fencing else []

    def start(self) -> None:
        self.boot()
        for node in self.nodes:
            node.run("systemctl start --no-block pacemaker")

    def wait_until_whole(self) -> None:
        def is_whole() -> bool:
            if faults := self.faults():
                raise HarnessError(", ".join(faults))
            return True

        wait_for("a whole cluster", is_whole, every=3)
        self.nodes[0].run(SETTLE)

    def change(self, command: str) -> None:
        """Does what an operator would, and waits for its effect."""
        self.nodes_on()[0].run(f"{command}; {SETTLE}")

    def move_service(self, node: Node) -> None:
        if self.busy_node() != node:
            self.change(f"crm_resource {self.movable} --move --node {node}")
            self.change(f"crm_resource {self.movable} --clear")

    def _ask(self, command: str) -> xml.Element:
        for node in self.nodes_on():
            answer = node.attempt(f"timeout 60 {command}")
            if not answer.code:
                return xml.fromstring(answer.out)
        raise HarnessError(f"no node answers {command}")

    def status(self) -> xml.Element:
        return self._ask("crm_mon --output-as=xml")

    def online(self, status: xml.Element | None = None) -> list[str]:
        status = self.status() if status is None else status
        return [node.attrib["name"] for node in status.iterfind("nodes/node[@online='true'][@pending='false']")]

    def state(self) -> dict[str, object]:
        cib = self._ask("cibadmin --query")
        return {"cib": {section.tag: _content(section) for section in cib.iterfind("configuration/*")},
                "transient": {node.get("uname"): _content(each) for node in cib.iter("node_state") for each in node.iter("transient_attributes")},
                "corosync": {node: node.disk.read("/etc/corosync/corosync.conf") for node in self.nodes},
                # The service may run on any node, and `faults` looks for it.
                "units": {node: units(node, ignored=("till.",)) for node in self.nodes}}

    def spans(self, since: float = 0) -> list[Span]:
        found = []
        for node in self.nodes:
            notes = witness.events(node)
            ends = [note.time for note in notes if note.text == "till stopped"]
            ends += [event.time for event in node.power_log if event.kind != Power.ON]
            found += [Span(note.time, min((end for end in ends if end > note.time), default=math.inf), node)
                      for note in notes if note.text == "till up"]
        return sorted((span for span in found if span.end > since), key=lambda span: span.start)

    def holders(self) -> list[Node]:
        return [span.node for span in self.spans() if span.end == math.inf]

    def busy_node(self) -> Node:
        (node,) = self.holders()
        return node

    def idle_nodes(self) -> list[Node]:
        return [node for node in self.nodes if node not in self.holders()]

    def faults(self, spare: Node | None = None) -> list[str]:
        """What keeps the cluster from being whole. The spare node is in the operator's standby."""
        status = self.status()
        copies = places(status, self.clone, "Started", "Promoted", "Unpromoted")
        return ([f"{node} is not online" for node in self.nodes if node.name not in self.online(status)]
                + [f"the clone does not run on {node}" for node in self.nodes if node != spare and node.name not in copies]
                + [f"fence-{node} does not run" for node in self._fenceable() if not places(status, f"fence-{node}", "Started")]
                + [f"{failure.get('op_key')} failed on {failure.get('node')}" for failure in status.iter("failure")]
                or self._service_faults(status))

    def _service_faults(self, status: xml.Element) -> list[str]:
        holders = [node.name for node in self.holders()]
        addressed = [node.name for node in self.nodes if f"{SERVICE_ADDRESS}/" in node.run("ip -4 -o address")]
        is_right = len(holders) == 1 and holders == addressed == places(status, "till", "Started")
        return [] if is_right else [f"the service runs on {holders}, and its address is on {addressed}"]


class Ledger(Meadow):
    """One promotable clone, with nothing tied to it. Its primary runs `till`, and the client tries each node."""
    resources = "ledger.xml"
    clone = "ledger"
    movable = "--resource ledger-clone --promoted"

    def addresses(self) -> list[str]:
        return [node.address for node in self.nodes]

    def _service_faults(self, status: xml.Element) -> list[str]:
        holders, promoted = [node.name for node in self.holders()], places(status, "ledger", "Promoted")
        return [] if len(holders) == 1 and holders == promoted else [f"the primary is on {promoted}, and serves on {holders}"]


def _content(element: xml.Element) -> dict[str, object]:
    """An empty set of attributes has no content: crm_attribute leaves one behind when it deletes the last value."""
    found: dict[str, object] = {name: value for name, value in element.attrib.items() if name != "id"}
    for child in element:
        if child.tag != "nvpair":
            found[child.get("id", child.tag)] = _content(child)
        elif not child.attrib["name"].startswith(BOOKKEEPING):
            found[child.attrib["name"]] = child.get("value")
    return found


def places(status: xml.Element, resource: str, *roles: str) -> list[str]:
    return [node.attrib["name"] for role in roles for node in status.iterfind(f"resources//resource[@id='{resource}'][@role='{role}']/node")]


def pacemaker_log(host: Host, words: str) -> list[Event]:
    """The lines with these words in Pacemaker's own log, which names no year."""
    def seconds(date: str) -> int:
        year = time.gmtime().tm_year - (date.startswith("Dec") and time.gmtime().tm_mon == 1)
        return calendar.timegm(time.strptime(f"{year} {date}", "%Y %b %d %H:%M:%S"))

    lines = host.disk.read("/var/log/pacemaker/pacemaker.log").splitlines()
    dated = (re.match(r"(\w{3} +\d+ [\d:]{8})(\.\d+)? (.*)", line) for line in lines if words in line)
    return [Event(seconds(line[1]) + float(line[2] or 0), line[3]) for line in dated if line]
