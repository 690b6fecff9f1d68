# Where OSD flags are set, which OSDs they cover, and what they do to the runbooks.
# uses: cluster.py
from typing import Dict, Iterable, List, NamedTuple, Set

from cluster import OSDS, TREE, Cluster, osds_under, silent

MAX_PINGED = 12
# The other flags do not affect a run.
CONSEQUENCES = {
    "pause": "Under pause, clients hang and cannot flush their writes, and no MDS can start.",
    "nodown": "Under nodown, Ceph shows a stopped OSD as up, and clients hang on it.",
    "noup": "Under noup, an OSD that has stopped does not come back.",
    "norecover": "Under norecover, PGs do not get clean after an OSD has stopped.",
    "nobackfill": "Under nobackfill, PGs do not get clean if an OSD has missed too many writes.",
    "norebalance": "Under norebalance, misplaced PGs do not get clean."}


class Flag(NamedTuple):
    name: str
    # An OSD, a CRUSH bucket or a device class. It is empty for the whole cluster.
    owner: str = ""

    def fact(self) -> str:
        return f"{self.name} is set" + (f" on {self.owner}" if self.owner else "")

    def unset(self) -> str:
        return f"ceph osd unset-group {self.name} {self.owner}" if self.owner else f"ceph osd unset {self.name}"


def find(cluster: Cluster, *names: str) -> List[Flag]:
    """Returns the flags of these names, or all that an operator can set."""
    dump = cluster[OSDS]
    owners = [("", dump["flags_set"]), *dump["crush_node_flags"].items(), *dump["device_class_flags"].items(),
              *((name, osd["state"]) for name, osd in cluster.all_osds().items())]
    found = [Flag("pause" if name.startswith("pause") else name, owner)
             for owner, own in owners for name in sorted(own) if name.startswith(("no", "pause"))]
    return [flag for flag in dict.fromkeys(found) if not names or flag.name in names]


def covered(cluster: Cluster, flag: Flag) -> Set[str]:
    if not flag.owner:
        return set(cluster.osds())
    if flag.owner in cluster.all_osds():
        return {flag.owner}
    items = {item["id"]: item for item in cluster.load(TREE)["nodes"]}
    return {f"osd.{osd}" for number, item in items.items() if flag.owner in (item["name"], item.get("device_class"))
            for osd in osds_under(items, number)}


def covering(cluster: Cluster, name: str, osds: Set[str]) -> List[Flag]:
    return [flag for flag in find(cluster, name) if covered(cluster, flag) & osds]


def hidden_by_nodown(cluster: Cluster, suspects: Iterable[str] = ()) -> Dict[str, str]:
    """Returns the OSDs that nodown keeps up in the map, although they do not answer.

    A large cluster gets a sample: first the suspects, then one OSD of each host.
    """
    held, first = {osd for flag in find(cluster, "nodown") for osd in covered(cluster, flag)}, set(suspects)
    by_node = cluster.by_node(name for name, osd in cluster.osds().items() if osd["up"] and name in held)
    order = sorted((osd not in first, place, osd) for own in by_node.values() for place, osd in enumerate(own))
    return silent([osd for _, _, osd in order[:MAX_PINGED]])
