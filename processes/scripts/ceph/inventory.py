# What Quiesce tells a script about the inventory. By hand, all of it may be missing.
import os
from typing import Iterable, List, Mapping, NamedTuple, Optional, Sequence


class Node(NamedTuple):
    name: str
    address: str
    roles: Sequence[str]


class Inventory(NamedTuple):
    nodes: Sequence[Node] = ()
    skipped: Sequence[str] = ()
    applications: Sequence[str] = ()

    def node(self, host: str) -> Optional[Node]:
        """Returns the node with this host name or address."""
        for spellings in ([node.name for node in self.nodes], [node.address for node in self.nodes]):
            found = same_host(host, spellings)
            if found:
                return self.nodes[spellings.index(found)]
        return None

    def name(self, host: str) -> str:
        node = self.node(host)
        return node.name if node else host


def same_host(name: str, candidates: Iterable[str]) -> Optional[str]:
    """Finds a host by its name. A short name matches a fully qualified one, unless it matches several."""
    others = list(candidates)
    wanted = name.lower()
    found = [other for other in others if other.lower() == wanted]
    found = found or [other for other in others
                      if other.lower().startswith(wanted + ".") or wanted.startswith(other.lower() + ".")]
    return found[0] if len(found) == 1 else None


def read(environment: Mapping[str, str] = os.environ) -> Inventory:
    nodes: List[Node] = []
    for line in environment.get("QUIESCE_NODES", "").splitlines():
        if line.strip():
            name, address, *roles = line.split()
            nodes.append(Node(name, _without_port(address), ",".join(roles).split(",")))
    return Inventory(nodes, environment.get("QUIESCE_SKIPPED", "").split(),
                     environment.get("QUIESCE_APPLICATIONS", "").split())


def _without_port(address: str) -> str:
    if address.startswith("["):
        return address[1:].partition("]")[0]
    return address.partition(":")[0] if address.count(":") == 1 else address
