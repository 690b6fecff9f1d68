# Which of Ceph's hosts a script's arguments mean.
# uses: cluster.py
from typing import Sequence

from cluster import Cluster

# The roles of the hosts that the runbooks power off and reboot.
ROLES = {"mon", "osd", "mgr", "mds", "rgw"}


def is_client(cluster: Cluster, name: str) -> bool:
    """Tells whether the inventory and Ceph agree that this node runs no daemon."""
    node = cluster.inventory.node(name)
    return node is not None and not ROLES.intersection(node.roles) and not cluster.spellings(name)


def is_forgotten(cluster: Cluster, name: str) -> bool:
    """Ceph forgets a host whose managers, MDS and gateways have stopped. But an unlisted host could be this one."""
    node = cluster.inventory.node(name)
    roles = ROLES.intersection(node.roles if node else ())
    hosts = set(cluster.placement().values()).union(host for _, host in cluster.gateways())
    return bool(roles) and not roles & {"mon", "osd"} and all(map(cluster.inventory.node, hosts))


def require(cluster: Cluster, names: Sequence[str]) -> None:
    """Refuses a name that is no host of this cluster, and an empty list."""
    doubtful = [name for name in names if not is_forgotten(cluster, name)]
    if doubtful or not names:
        cluster.require(doubtful)
