# What the monitors say about the cluster. A daemon is named as Ceph names it, such as osd.3.
# uses: cephcli.py inventory.py plugin.py
from typing import Any, Dict, Iterable, List, Mapping, Optional, Sequence, Set, Tuple

import inventory
from cephcli import Command, ceph, parsed, send, send_if_connected, title
from plugin import Failure, last_line, listed

STATUS, HOSTS, OSDS, MANAGERS, FILESYSTEMS = "status", "node ls", "osd dump", "mgr dump", "fs dump"
PGS, RECORD, TREE, MONITORS = "pg dump pgs", "config-key dump quiesce/", "osd tree", "mon dump"
NFS = "orch ps --daemon_type nfs"
GATEWAYS = {"rgw": "object gateway", "rgw-nfs": "NFS gateway", "tcmu-runner": "iSCSI gateway", "nvmeof": "NVMe-oF gateway"}
# The status of a daemon in `orch ps`.
RUNNING = 1
NOT_JOINABLE = 1
PING_SECONDS = 10
MAX_HASTENED = 16


class Cluster:
    """The answers to some of the queries above, and the inventory."""

    def __init__(self, answers: Mapping[str, Any], nodes: inventory.Inventory) -> None:
        self.answers = answers
        self.inventory = nodes
        self._osds: Optional[Dict[str, Any]] = None

    def __getitem__(self, query: str) -> Any:
        return self.answers[query]

    def load(self, query: str) -> Any:
        """Returns an answer that only some clusters need, and asks for it the first time."""
        if query not in self.answers:
            self.answers = {**self.answers, **read(query).answers}
        return self[query]

    def placement(self) -> Dict[str, str]:
        """Returns the host of each daemon. Ceph forgets a manager or an MDS that has stopped."""
        return {f"{kind}.{name}": host
                for kind, hosts in self[HOSTS].items() for host, names in hosts.items() for name in names}

    def gateways(self) -> List[Tuple[str, str]]:
        """Returns the service and the host of each gateway that has registered with the manager."""
        return [(GATEWAYS[kind] + _scope(kind, daemon["metadata"]), daemon["metadata"]["hostname"])
                for kind, service in self[STATUS]["servicemap"]["services"].items() if kind in GATEWAYS
                for name, daemon in service["daemons"].items() if name != "summary"]

    def nfs_gateways(self) -> List[Tuple[str, str, bool]]:
        """Returns the service and the host of each NFS gateway of cephadm, and whether it runs. These do not register."""
        if "cephadm" not in self[STATUS]["mgrmap"]["modules"] or not any("nfs" in pool["application_metadata"] for pool in self.load(OSDS)["pools"]):
            return []
        return [(f"NFS gateway of {daemon.get('service_name', 'cephadm')}", self.inventory.name(daemon["hostname"]), daemon.get("status") == RUNNING)
                for daemon in self.load(NFS)]

    def spellings(self, name: str) -> Set[str]:
        """Returns what Ceph calls a node. Its daemons need not agree on the domain."""
        hosts = set(self.placement().values())
        if STATUS in self.answers:
            hosts.update(host for _, host in self.gateways())
        node = self.inventory.node(name)
        if node:
            own = (node.name, node.address)
            near = [host for host in hosts if any(inventory.same_host(host, [each]) for each in own)]
            return {host for host in near if self.inventory.node(host) == node}
        return set(filter(None, [inventory.same_host(name, hosts)]))

    def daemons_on(self, names: Iterable[str]) -> Set[str]:
        hosts = {host for name in names for host in self.spellings(name)}
        return {daemon for daemon, host in self.placement().items() if host in hosts}

    def runs_mds(self, name: str) -> bool:
        return any(daemon.startswith("mds.") for daemon in self.daemons_on([name]))

    def require(self, names: Sequence[str]) -> None:
        """Ceph approves the stop of a daemon that does not exist, so a misspelt name must fail here."""
        if not names:
            raise Failure("Name at least one host.")
        for name in names:
            if not self.spellings(name):
                known = listed(sorted(set(self.placement().values())))
                raise Failure(f"Ceph has no daemon on a host {name}. Its hosts are {known}.")

    def by_node(self, daemons: Iterable[str]) -> Dict[str, List[str]]:
        """Groups daemons by the inventory's name of their host. An OSD that never started has none."""
        placement = self.placement()
        found: Dict[str, List[str]] = {}
        names = {host: self.inventory.name(host) for host in set(placement.values())}
        for daemon in daemons:
            if daemon in placement:
                found.setdefault(names[placement[daemon]], []).append(daemon)
        return found

    def located(self, daemons: Sequence[str], state: str, errors: Mapping[str, str] = {}) -> List[Tuple[str, str]]:
        """Returns a check's objects, such as ("osd.3", "down on ce-4")."""
        nodes = {daemon: node for node, own in self.by_node(daemons).items() for daemon in own}
        states = [(daemon, f"{state} on {nodes[daemon]}" if daemon in nodes else state) for daemon in daemons]
        return [(daemon, f"{text}, {errors[daemon]}" if daemon in errors else text) for daemon, text in states]

    def cells(self, daemons: Sequence[str], state: str) -> List[Tuple[str, str]]:
        """Returns a check's nodes, such as ("ce-4", "osd.3 and osd.4 down")."""
        return [(node, f"{listed(own)} {state}") for node, own in self.by_node(daemons).items()]

    def all_osds(self) -> Dict[str, Any]:
        """A destroyed OSD keeps its id and its flags for the disk that replaces it."""
        if self._osds is None:
            self._osds = {f"osd.{osd['osd']}": osd for osd in self[OSDS]["osds"]}
        return self._osds

    def destroyed(self) -> List[str]:
        return [name for name, osd in self.all_osds().items() if "destroyed" in osd["state"]]

    def osds(self) -> Dict[str, Any]:
        """Leaves out a destroyed OSD once it is out, because no PG misses it then."""
        return {name: osd for name, osd in self.all_osds().items() if osd["in"] or "destroyed" not in osd["state"]}

    def osds_down(self) -> List[str]:
        return [name for name, osd in self.osds().items() if not osd["up"]]

    def osds_missing(self) -> List[str]:
        """Returns those that are down and in. Their PGs stay undersized."""
        return [name for name, osd in self.osds().items() if osd["in"] and not osd["up"]]

    def has_noout(self, osd: Optional[str] = None) -> bool:
        """Tells whether the flag is set on this very OSD, or else for the whole cluster."""
        if osd is None:
            return "noout" in self[OSDS]["flags_set"]
        return osd in self.all_osds() and "noout" in self.all_osds()[osd]["state"]

    def quorum(self) -> List[str]:
        return [f"mon.{name}" for name in self[STATUS]["quorum_names"]]

    def monitors_down(self) -> List[str]:
        return [name for name in self.placement() if name.startswith("mon.") and name not in self.quorum()]

    def managers(self) -> List[str]:
        """Returns the managers that run, the active one first."""
        names = [self[MANAGERS]["active_name"]] + [standby["name"] for standby in self[MANAGERS]["standbys"]]
        return [f"mgr.{name}" for name in names if name]

    def pg_states(self) -> List[Tuple[Set[str], int]]:
        """Returns each combination of states with its number of PGs. Without a manager these are old figures."""
        pgmap = self[STATUS]["pgmap"]
        states = [(set(each["state_name"].split("+")), each["count"]) for each in pgmap.get("pgs_by_state", [])]
        unreported = pgmap["num_pgs"] - sum(count for _, count in states)
        return states + ([({"unknown"}, unreported)] if unreported else [])

    def filesystems(self) -> Dict[str, Any]:
        return {each["mdsmap"]["fs_name"]: each["mdsmap"] for each in self[FILESYSTEMS]["filesystems"]}

    def filesystems_down(self) -> List[str]:
        """Returns those after `fs set NAME down true` or `fs fail NAME`."""
        return [name for name, fs in self.filesystems().items() if fs["max_mds"] == 0 or fs["flags"] & NOT_JOINABLE]

    def ranks(self, filesystem: str) -> Dict[str, str]:
        """Returns the state of each MDS that holds a rank."""
        return {f"mds.{mds['name']}": mds["state"] for mds in self.filesystems()[filesystem]["info"].values()
                if mds["state"] != "up:standby-replay"}


def _scope(kind: str, metadata: Mapping[str, str]) -> str:
    """Gateways of different zones or groups do not replace each other."""
    if kind == "nvmeof":
        return " of group " + "/".join(filter(None, [metadata["pool_name"], metadata.get("group")]))
    zone = metadata.get("zone_name", "default")
    return "" if zone == "default" else f" of zone {zone}"


def read(*queries: str, after: Sequence[Command] = ()) -> Cluster:
    """Sends the changes in `after`, and then the queries, in one call."""
    commands = [ceph(*query.split()) for query in queries]
    answers = send(*commands, after=after)
    for change, answer in zip(after, answers):
        answer.text(title(change))
    values = [parsed(command, answer) for command, answer in zip(commands, answers[len(after):])]
    return Cluster(dict(zip(queries, values)), inventory.read())


def silent(osds: Sequence[str]) -> Dict[str, str]:
    """Returns the error of each OSD that does not answer. The map keeps the last to stop as up, and all under nodown."""
    answers = send(*[ceph("tell", osd, "version", timeout_seconds=PING_SECONDS) for osd in osds])
    return {osd: last_line(answer.err) or "no answer" for osd, answer in zip(osds, answers) if answer.code != 0}


def hasten_reports(cluster: Cluster) -> None:
    """Asks the OSDs to report on their PGs now, instead of within five seconds. A large cluster is spared that."""
    up = [name for name, osd in cluster.osds().items() if osd["up"]]
    if len(up) <= MAX_HASTENED:
        send_if_connected(*[ceph("tell", osd, "flush_pg_stats", timeout_seconds=PING_SECONDS) for osd in up])


def osds_under(items: Mapping[int, Any], number: int) -> List[int]:
    """`items` are the nodes of `osd tree`, by id."""
    return [number] if number >= 0 else [osd for child in items[number]["children"] for osd in osds_under(items, child)]


def is_active(states: Set[str]) -> bool:
    return "active" in states and "stale" not in states
