# What the members of Patroni and etcd say about themselves. The list in the DCS lags by up to half a minute.
# uses: local.py script.py systemd_unit.py
import json
import re
import socket
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable, Dict, List, NamedTuple, Optional, Set, Tuple
from urllib.parse import urlsplit

import local
from script import ADDRESSES, NOT_HERE, Unknown, finish
from systemd_unit import Unit

# The key under which a shutdown keeps its record in the settings of the cluster
RECORD = "quiesce"
LEADING = ("leader", "standby_leader")
SYNCHRONOUS = ("sync_standby", "quorum_standby")
# The members are not asked at the same instant, so less than one WAL segment proves no backlog.
MIN_BACKLOG_BYTES = 16 << 20


class Member(NamedTuple):
    name: str
    node: Optional[str]
    url: str
    listed: Any
    own: Any
    error: str = ""

    def runs(self) -> bool:
        return self.own.get("state") == "running"

    def leads(self) -> bool:
        return self.runs() and self.own.get("role") in ("master", "primary", "standby_leader") and self.listed["role"] in LEADING

    def tags(self) -> Any:
        return (self.own or self.listed).get("tags") or {}

    def is_barred(self, duty: str) -> bool:
        """The duty is failover or sync. The tag nofailover outranks failover_priority, and nosync outranks sync_priority."""
        barred = self.tags().get("no" + duty)
        return self.priority(duty) <= 0 if barred is None else bool(barred)

    def priority(self, duty: str) -> int:
        return _number(self.tags(), duty + "_priority", 1)

    def receivers(self) -> Dict[str, str]:
        """Who streams from this member, each with its sync_state."""
        return {row["application_name"]: row["sync_state"] for row in self.own.get("replication", []) if row["state"] == "streaming"}

    def position(self) -> int:
        """How far a primary has written its WAL, or a standby has replayed it."""
        xlog = self.own["xlog"]
        return xlog["location"] if "location" in xlog else xlog["replayed_location"]

    def version(self) -> Tuple[int, ...]:
        return tuple(map(int, re.findall(r"\d+", self.own["patroni"]["version"])))


class Cluster(NamedTuple):
    members: List[Member]
    settings: Any
    scheduled_switchover: Any = None

    def named(self, name: Optional[str]) -> Optional[Member]:
        return next((member for member in self.members if member.name == name), None)

    def leader(self) -> Optional[Member]:
        return next((member for member in self.members if member.leads()), None)

    def lock_holder(self) -> Optional[Member]:
        return next((member for member in self.members if member.listed["role"] in LEADING), None)

    def why_no_leader(self) -> str:
        holder = self.lock_holder()
        return "The cluster has no leader. " + (holder.error if holder else "")

    def serving(self) -> List[Member]:
        """The leader, and the replicas that its WAL reaches, directly or through a cascade."""
        replicas = [member for member in self.members if member.runs() and member.own.get("replication_state", "streaming") == "streaming"]
        reached = [member for member in self.members if member.leads()]
        for sender in reached:
            reached += [member for member in replicas if member.name in sender.receivers() and member not in reached]
        return [member for member in self.members if member in reached]

    def lacking(self, nodes: List[str]) -> List[str]:
        """Those of the nodes that should lead or stream, and do not."""
        from_archive = [member for member in self.members if member.runs() and local.is_on(member.tags(), "nostream")]
        without_member = set(local.ETCD_ONLY) - {member.node for member in self.members}
        return [node for node in nodes if node not in without_member | {member.node for member in self.serving() + from_archive}]

    def behind(self) -> Dict[str, int]:
        """The MiB that replicas have yet to replay. One that is barred from failover may be delayed on purpose."""
        leader = self.leader()
        allowed = max(MIN_BACKLOG_BYTES, _number(self.settings, "maximum_lag_on_failover", 0))
        backlogs = {member.name: leader.position() - member.position() for member in self.serving() if leader and not member.is_barred("failover")}
        return {name: backlog >> 20 for name, backlog in backlogs.items() if backlog > allowed}

    def is_paused(self) -> bool:
        return local.is_on(self.settings, "pause")

    def is_standby(self) -> bool:
        source = self.settings.get("standby_cluster")
        return isinstance(source, dict) and any(map(source.get, ("host", "port", "restore_command")))

    def has_quorum_commit(self) -> bool:
        return str(self.settings.get("synchronous_mode")).lower() == "quorum"

    def is_synchronous(self) -> bool:
        """Since 3.2, Patroni ignores the setting in a standby cluster."""
        if self.is_standby() and all(member.version() >= (3, 2) for member in self.members if member.own):
            return False
        return self.has_quorum_commit() or local.is_on(self.settings, "synchronous_mode")

    def shutdown(self) -> Optional[Any]:
        """The record of a shutdown, but only while the pause that it describes is in effect."""
        record = self.settings.get(RECORD)
        return record if record and self.settings.get("pause") == record.get("pause", True) else None


class EtcdMember(NamedTuple):
    name: str
    node: Optional[str]
    healthy: bool
    error: str = ""


def _number(settings: Any, key: str, default: int) -> int:
    try:
        return default if settings.get(key) is None else int(settings[key])
    except (TypeError, ValueError):
        raise Unknown(f"Patroni's setting {key} is '{settings[key]}', expected a whole number.")


def _each(work: Callable[[Any], Any], items: List[Any]) -> List[Any]:
    with ThreadPoolExecutor(max(1, len(items))) as threads:
        return list(threads.map(work, items))


def _addresses(host: str) -> Set[str]:
    try:
        return {str(found[4][0]) for found in socket.getaddrinfo(host, None)}
    except OSError:
        return {host}


def _node(name: str, urls: List[str]) -> Optional[str]:
    """The node of the inventory on which a member runs. Its name decides only where its addresses do not."""
    own = {address for url in urls for address in _addresses(urlsplit(url).hostname or "")}
    if name in ADDRESSES:
        # every host has these
        own = {address for address in own if not address.startswith(("127.", "::1"))}
    nodes = [node for node, address in ADDRESSES.items() if own & _addresses(address)]
    if name in (nodes or ADDRESSES):
        return name
    return nodes[0] if nodes else None


def _member(listed: Any) -> Member:
    if listed["role"] not in LEADING + SYNCHRONOUS + ("replica",):
        raise Unknown(f"Patroni gives {listed['name']} the role '{listed['role']}', expected that of a leader, a standby or a replica.")
    url = listed["api_url"].rsplit("/", 1)[0]
    member = Member(listed["name"], _node(listed["name"], [url]), url, listed, {})
    try:
        return member._replace(own=local.fetch(url + "/patroni"))
    except Unknown as error:
        return member._replace(error=str(error))


def read() -> Cluster:
    if local.has_only_etcd():
        raise Unknown("This host has only etcd.")
    local.require_configuration()
    listed = local.fetch(local.URL + "/cluster")
    return Cluster(_each(_member, listed["members"]), local.fetch(local.URL + "/config"), listed.get("scheduled_switchover"))


def look() -> Optional[Cluster]:
    try:
        return read()
    except Unknown:
        return None


def cluster() -> Cluster:
    """Passes the question to the next node if this one cannot answer it."""
    try:
        return read()
    except Unknown as error:
        finish(NOT_HERE, str(error))


def holds(condition: Callable[[Cluster], object]) -> Callable[[], object]:
    def now() -> object:
        found = look()
        return found and condition(found)
    return now


def _etcd_member(name: str, node: Optional[str], urls: List[str], tls: Any) -> EtcdMember:
    error = "it has never started"
    for url in urls:
        status, text = local.request(url + "/health", tls)
        if status == 200 and json.loads(text)["health"] == "true":
            return EtcdMember(name, node, True)
        error = local.describe(url, status, text)
    return EtcdMember(name, node, False, error)


def etcd() -> List[EtcdMember]:
    """Returns the voting members; none if Patroni uses another DCS."""
    config = local.CONFIG.get("etcd3") or local.CONFIG.get("etcd")
    if not config:
        return []

    def asked(member: Any) -> EtcdMember:
        name, urls = member.get("name", ""), member.get("clientURLs", [])
        return _etcd_member(name, _node(name, urls + member["peerURLs"]), urls, config)

    error = "It has none of the settings hosts, host, url and proxy"
    hosts = next(filter(None, map(config.get, ("proxy", "url", "hosts", "host"))), "")
    for host in re.findall(r"(?:\[[\da-fA-F]*:[\da-fA-F]*:[\w:.]*\]|[^\s,'\"\[\]])+", str(hosts)):
        parts = urlsplit(host if "://" in host else f"{config.get('protocol', 'http')}://{host}")
        url = f"{parts.scheme}://{parts.netloc.rpartition('@')[2]}" + ("" if parts.port else f":{config.get('port', 2379)}")
        status, text = local.request(url + "/v3/cluster/member/list", config, "POST", {})
        if status == 200:
            return _each(asked, [member for member in json.loads(text)["members"] if not member.get("isLearner")])
        error = local.describe(url, status, text)
    raise Unknown(f"No etcd of Patroni's configuration lists its members. {error}.")


def own_etcd() -> EtcdMember:
    """Without Patroni's configuration, the address and the certificates come from etcd's variables, flags or file."""
    unit = Unit(local.ETCD_UNIT)
    if not unit.runs():
        return EtcdMember(local.NODE, local.NODE, False, f"the unit {unit.name} does not run")
    flags = {name[len("ETCD_"):].lower().replace("_", "-"): value for name, value in unit.environment().items() if name.startswith("ETCD_")}
    flags.update(re.findall(r"\0--?([\w-]+)[=\0]([^\0-][^\0]*)", "\0".join(unit.arguments())))
    if flags.get("config-file"):
        file = local.read_yaml(flags["config-file"])
        flags = {**file, **(file.get("client-transport-security") or {})}
    tls = {"cacert": flags.get("trusted-ca-file"), "cert": flags.get("cert-file"), "key": flags.get("key-file")}
    return _etcd_member(local.NODE, local.NODE, flags.get("advertise-client-urls", "http://localhost:2379").split(","), tls)


def has_quorum(members: List[EtcdMember], without: List[str]) -> bool:
    return not members or 2 * sum(member.healthy and member.node not in without for member in members) > len(members)
