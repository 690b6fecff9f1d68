# How the cluster serves its clients while some nodes are away.
# uses: members.py
import re
from typing import Dict, List, Optional, Tuple

import local
from members import SYNCHRONOUS, Cluster, Member
from script import Unknown


def _source(cluster: Cluster, replica: Member, leader: Member) -> Member:
    source = cluster.named(replica.tags().get("replicatefrom"))
    return source if source and source != replica else leader


def followers(cluster: Cluster, leader: Member, going: List[str]) -> List[Member]:
    """The replicas that go on streaming under this leader. A cascade breaks until the absent member's key has expired."""
    staying = [member for member in cluster.serving() if member.node not in going]
    reached = [leader]
    for sender in reached:
        reached += [member for member in staying if _source(cluster, member, leader) == sender and member not in reached]
    return reached[1:]


def obstacle(cluster: Cluster, replica: Member, going: List[str]) -> Optional[str]:
    """Why a switchover to this replica would fail, however long one waits."""
    if replica.is_barred("failover"):
        return "its tags forbid a failover"
    if replica.own.get("watchdog_failed"):
        return "its watchdog does not work"
    if not cluster.is_synchronous():
        return None
    if cluster.is_standby():
        return "before 3.2, Patroni cannot switch over in a standby cluster with synchronous_mode"
    leader = cluster.leader()
    if replica.is_barred("sync") or not leader or replica.name not in leader.receivers():
        return "its tags keep it from becoming a synchronous standby"
    standbys = [member for member in cluster.serving() if member.listed["role"] in SYNCHRONOUS]
    if standbys and all(member.node in going for member in standbys):
        return "it is not a synchronous standby"
    return None


def _standby_names(setting: str) -> Tuple[int, List[str]]:
    """Reads PostgreSQL's synchronous_standby_names: how many standbys must confirm a commit, and which may."""
    name = r'"(?:[^"]|"")+"|[^\s,()"]+'
    counted = re.fullmatch(r"(?:(?:any|first)\s+)?(\d+)\s*\((.*)\)", setting.lower())
    count, names = counted.groups() if counted else ("1", setting.lower())
    if not re.fullmatch(rf"\s*({name})\s*(,\s*({name})\s*)*", names):
        raise Unknown(f"synchronous_standby_names is '{setting}', expected a list such as 'ANY 1 (a, b)'.")
    return int(count), [word.strip('"').replace('""', '"') for word in re.findall(name, names)]


def stall(cluster: Cluster, leader: Member, going: List[str]) -> Optional[Tuple[bool, str]]:
    """If commits on this leader would wait for a standby that is away: whether that is certain, and the cause."""
    if cluster.is_standby():
        return None
    parameters = (cluster.settings.get("postgresql") or {}).get("parameters") or {}
    # a session or a role can still ask for a synchronous commit
    by_default = str(parameters.get("synchronous_commit")).lower() not in ("local", "off", "false", "no", "0")
    direct = [member for member in followers(cluster, leader, going) if _source(cluster, member, leader) == leader]
    receivers = [member.name for member in direct] + [name for name in leader.receivers() if not cluster.named(name)]

    if cluster.is_synchronous():
        if not local.is_on(cluster.settings, "synchronous_mode_strict") or any(not member.is_barred("sync") for member in direct):
            return None
        # without a candidate, most versions of Patroni let any receiver confirm
        return by_default and not receivers, "synchronous_mode_strict needs a synchronous standby"

    # The setting may also come from a member's own files or from ALTER SYSTEM. Then only its effect shows, without the number of ANY.
    states: Dict[str, str] = {name: state for name, state in (cluster.leader() or leader).receivers().items() if state != "async"}
    needed = sum(state != "potential" for state in states.values())
    setting = str(parameters.get("synchronous_standby_names") or "").strip()
    if setting:
        count, names = _standby_names(setting)
        if sum("*" in names or name.lower() in names for name in receivers) < count:
            return by_default, f"synchronous_standby_names is '{setting}'"
        if "quorum" in states.values():
            needed = count
    if sum(name in states for name in receivers) < needed:
        return by_default and leader.leads() and "sync" in states.values(), f"synchronous_standby_names names {', '.join(sorted(states))}"
    return None
