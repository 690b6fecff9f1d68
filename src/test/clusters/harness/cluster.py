"""What a stack adds to the harness: a cluster."""
import abc
import itertools
import shlex
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import ClassVar, Literal

from .bmc import Bmc
from .host import Host
from .image import BASE, Image
from .machine import REPOSITORY, Result

FIRST_HOST = 11
PowerControl = Literal["redfish", "redfish-session", "ipmi", "by-hand"]
QUIESCE_HOME = "/var/lib/quiesce"


class Node(Host):
    """A host that is in the inventory. `settings` holds further keys of its entry."""

    def __init__(self, name: str, number: int, image: Image, roles: Sequence[str], power: PowerControl, sudo: bool, port: int):
        super().__init__(name, number, image)
        self.roles = roles
        self.power_control = power
        self.user = "opsadm" if sudo else "root"
        self.home = "/home/opsadm" if sudo else "/root"
        self.port = port
        self.settings: dict[str, object] = {}
        self.bmc = Bmc(self)
        self.disk.write("/etc/ssh/sshd_config.d/port.conf", f"Port {port}\n")

    def authorize(self, public_key: str) -> None:
        path = f"{self.home}/.ssh/authorized_keys"
        self.disk.write(path, "\n".join({*self.disk.lines(path), public_key.strip()}) + "\n", 0o600, self.user)

    def known_hosts_line(self) -> str:
        name = self.address if self.port == 22 else f"[{self.address}]:{self.port}"
        return f"{name} {self.disk.read('/etc/ssh/ssh_host_ed25519_key.pub')}"

    def job_directories(self) -> list[str]:
        """What Quiesce has left in the home directory."""
        return [entry.name for entry in self.disk.path(f"{self.home}/.quiesce").glob("*")]

    def inventory(self) -> dict[str, object]:
        login = {"user": Bmc.user, "password-file": f"{QUIESCE_HOME}/bmc-password"}
        redfish = {**login, "url": f"https://{self.bmc.address}", "certificate": f"{QUIESCE_HOME}/{self.bmc.certificate.name}"}
        power = {
            "redfish": {"redfish": redfish},
            "redfish-session": {"redfish": {**redfish, "auth": "session"}},
            "ipmi": {"ipmi": {**login, "address": self.bmc.address, "cipher-suite": Bmc.cipher_suite}},
            "by-hand": "by-hand",
        }[self.power_control]
        roles = {"roles": list(self.roles)} if self.roles else {}
        return {"name": self.name, "address": self.address, "port": self.port, "user": self.user, "sudo": self.user != "root",
                "power": power, **roles, **self.settings}

    def discard(self) -> None:
        self.bmc.discard()
        super().discard()


class Cluster(abc.ABC):
    """A subclass names its stack and image, and implements `install`. Only one cluster exists at a time.

    Each installation has its own `name` in the inventory, so Quiesce takes it for a new cluster and needs no restart.
    `settings` holds further keys of the cluster's entry, such as applications. `runbooks` becomes the watched folder.
    """
    stack: ClassVar[str]
    image: Image = BASE
    runbooks: ClassVar[Path | None] = None
    _serial = itertools.count(1)

    def __init__(self) -> None:
        self.name = f"{self.stack}-{next(self._serial)}"
        self.hosts: list[Host] = []
        self.settings: dict[str, object] = {}

    @abc.abstractmethod
    def install(self) -> None:
        """Adds the hosts, writes their files, calls `boot`, and waits until the cluster serves."""

    def state(self) -> Mapping[str, object]:
        """What a run and its way back must leave as it is, as nested dictionaries and sets."""
        return {}

    @property
    def nodes(self) -> list[Node]:
        return [host for host in self.hosts if isinstance(host, Node)]

    def node(self, name: str) -> Node:
        return {node.name: node for node in self.nodes}[name]

    def add_node(self, name: str, roles: Sequence[str] = (), power: PowerControl = "redfish", sudo: bool = False,
                 port: int = 22) -> Node:
        """Each BMC speaks both protocols; `power` says which one the inventory names."""
        node = Node(name, FIRST_HOST + len(self.hosts), self.image, roles, power, sudo, port)
        self.hosts.append(node)
        return node

    def add_host(self, name: str, image: Image | None = None) -> Host:
        """Adds a host that Quiesce does not know, such as a client."""
        host = Host(name, FIRST_HOST + len(self.hosts), image or self.image)
        self.hosts.append(host)
        return host

    def etc_hosts(self) -> str:
        return "127.0.0.1 localhost\n" + "".join(f"{host.address} {host.name} {host.name.split('.')[0]}\n" for host in self.hosts)

    def known_hosts(self) -> str:
        return "".join(node.known_hosts_line() for node in self.nodes)

    def boot(self) -> None:
        """Powers on the hosts that are off, and waits until all accept logins."""
        for host in self.hosts:
            host.disk.write("/etc/hosts", self.etc_hosts())
            host.power_on()
        for host in self.hosts:
            host.wait_until_up()

    def nodes_on(self) -> list[Node]:
        return [node for node in self.nodes if node.is_on()]

    def inventory(self) -> dict[str, object]:
        return {"name": self.name, "stack": self.stack, "nodes": [node.inventory() for node in self.nodes], **self.settings}

    def run_script(self, node: Host, script: str, *arguments: str, environment: Mapping[str, str] = {}) -> Result:
        """Runs one of the stack's scripts, such as may-stop.py, from the working tree and without Quiesce."""
        node.disk.copy(REPOSITORY / "processes/scripts" / self.stack, "/opt/scripts", 0o755)
        nodes = "\n".join(f"{each.name} {each.address} {','.join(each.roles) or 'member'}" for each in self.nodes)
        variables = {"QUIESCE_CLUSTER": self.name, "QUIESCE_RUN": "by-hand", "QUIESCE_NODE": node.name, "QUIESCE_NODES": nodes,
                     "QUIESCE_SKIPPED": "", "QUIESCE_APPLICATIONS": "", **environment}
        return node.attempt(shlex.join(["env", *map("=".join, variables.items()), f"/opt/scripts/{script}", *arguments]))

    def discard(self) -> None:
        while self.hosts:
            self.hosts.pop().discard()
