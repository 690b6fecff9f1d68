# What the members of Patroni and etcd say about themselves. The list in the DCS lags by up to half a minute.
# uses: local.py script.py
import json
import socket
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable, List, NamedTuple, Optional, Set
from urllib.parse import urlsplit

import local
from script import ADDRESSES, NOT_HERE, UNKNOWN, finish

# The key under which a shutdown keeps its record in the settings of the cluster
RECORD = "quiesce"


class Member(NamedTuple):
    name: str
    node: Optional[str]
    url: str
    listed: Any
    own: Any

    def runs(self) -> bool:
        return self.own.get("state") == "running"

    def leads(self) -> bool:
        roles = ("master", "primary", "standby_leader")
        return self.runs() and self.own.get("role") in roles and self.listed["role"] in ("leader", "standby_leader")


class Cluster(NamedTuple):
    members: List[Member]
    settings: Any

    def leader(self) -> Optional[Member]:
        return next((member for member in self.members if member.leads()), None)

    def serving(self) -> List[Member]:
        """The leader, and the replicas that it sees streaming."""
        leader = self.leader()
        replicas = leader.own.get("replication", []) if leader else []
        streaming = [replica["application_name"] for replica in replicas if replica["state"] == "streaming"]
        return [member for member in self.members if member.leads() or (member.runs() and member.name in streaming)]

    def lacking(self, nodes: List[str]) -> List[str]:
        return [node for node in nodes if node not in [member.node for member in self.serving()]]


class EtcdMember(NamedTuple):
    name: str
    node: Optional[str]
    healthy: bool


def _each(work: Callable[[Any], Any], items: List[Any]) -> List[Any]:
    with ThreadPoolExecutor(max(1, len(items))) as threads:
        return list(threads.map(work, items))


def _addresses(host: str) -> Set[str]:
    try:
        return {str(found[4][0]) for found in socket.getaddrinfo(host, None)}
    except OSError:
        return {host}


def _node(name: str, urls: List[str]) -> Optional[str]:
    """The node of the inventory that has the name or an address of a member."""
    if name in ADDRESSES:
        return name
    own = {address for url in urls for address in _addresses(urlsplit(url).hostname or "")}
    return next((node for node, address in ADDRESSES.items() if own & _addresses(address)), None)


def _member(listed: Any) -> Member:
    url = listed["api_url"].rsplit("/", 1)[0]
    return Member(listed["name"], _node(listed["name"], [url]), url, listed, local.get(url + "/patroni") or {})


def look() -> Optional[Cluster]:
    listing, settings = local.get(local.URL + "/cluster"), local.get(local.URL + "/config")
    return None if listing is None or settings is None else Cluster(_each(_member, listing["members"]), settings)


def cluster() -> Cluster:
    return look() or finish(NOT_HERE, f"Patroni does not answer at {local.URL}, or cannot reach its DCS.")


def holds(condition: Callable[[Cluster], object]) -> Callable[[], object]:
    def now() -> object:
        found = look()
        return found and condition(found)
    return now


def etcd() -> List[EtcdMember]:
    """Returns the voting members; none if Patroni uses another DCS."""
    config = local.CONFIG.get("etcd3") or local.CONFIG.get("etcd")
    if not config:
        return []

    def asked(member: Any) -> EtcdMember:
        urls = member.get("clientURLs", [])
        answers = (local.request(url + "/health", config) for url in urls)
        healthy = any(status == 200 and json.loads(text)["health"] == "true" for status, text in answers)
        return EtcdMember(member.get("name", ""), _node(member.get("name", ""), urls + member["peerURLs"]), healthy)

    hosts = config.get("hosts") or config.get("url") or config.get("host") or []
    for host in hosts.split(",") if isinstance(hosts, str) else hosts:
        url = host.strip() if "://" in host else f"{config.get('protocol', 'http')}://{host.strip()}"
        status, text = local.request(url + ("" if urlsplit(url).port else ":2379") + "/v3/cluster/member/list", config, "POST", {})
        if status == 200:
            return _each(asked, [member for member in json.loads(text)["members"] if not member.get("isLearner")])
    finish(UNKNOWN, "No etcd of Patroni's configuration lists its members.")


def has_quorum(members: List[EtcdMember], without: List[str]) -> bool:
    return not members or 2 * sum(member.healthy and member.node not in without for member in members) > len(members)
