# The problems that several checks name. An approver accepts a problem by its name, so whatever may change is in its detail.
# uses: members.py
from typing import Dict, List, Optional, Sequence

from members import Cluster, EtcdMember

Problems = Dict[str, str]


def not_streaming(cluster: Cluster, nodes: List[str]) -> Problems:
    reasons = {member.node: member.error or f"PostgreSQL is {member.own.get('state')}" for member in cluster.members}
    absent = "Patroni has no such member. If the host has only etcd, give it the role etcd-only."
    return {f"{node} does not stream": reasons.get(node, absent) for node in cluster.lacking(nodes)}


def behind(cluster: Cluster, nodes: List[str]) -> Problems:
    backlogs = cluster.behind()
    return {f"{member.node} is behind": f"{backlogs[member.name]} MiB to replay. If it is delayed on purpose, tag it with nofailover."
            for member in cluster.members if member.name in backlogs and member.node in nodes}


def unhealthy(etcd: List[EtcdMember], nodes: Sequence[Optional[str]]) -> Problems:
    return {f"etcd on {member.name} is not healthy": member.error for member in etcd if not member.healthy and member.node in nodes}


def objects(problems: Problems) -> List[str]:
    return [f"object: {name}: {detail}" if detail else f"object: {name}" for name, detail in problems.items()]
