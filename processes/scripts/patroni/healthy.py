#!/usr/bin/env python3
# Checks that these hosts lead, or stream and have caught up, and that their etcd is healthy.
# uses: members.py problems.py
import local
import members
import problems
from script import ARGUMENTS, OK, WARNING, Unknown, eventually, finish


def waiting_for() -> problems.Problems:
    if only_etcd:
        return problems.unhealthy([members.own_etcd()], [local.NODE])
    try:
        cluster = members.read()
    except Unknown as error:
        return {"Patroni does not answer": str(error)}
    # until the cascades below these hosts are whole again, the next host would find a replica missing
    sources = [member.name for member in cluster.members if member.node in ARGUMENTS]
    below = [member.node for member in cluster.members if member.node and member.runs() and member.tags().get("replicatefrom") in sources]
    return problems.not_streaming(cluster, ARGUMENTS + below) or problems.behind(cluster, ARGUMENTS) or problems.unhealthy(members.etcd(), ARGUMENTS)


only_etcd = local.has_only_etcd()
if not only_etcd:
    local.require_configuration()
left = {} if eventually(lambda: not waiting_for(), 20) else waiting_for()
if left:
    # a changing sentence counts as progress, so it holds the backlog
    finish(WARNING, " ".join(f"{name}: {detail.rstrip('.')}." for name, detail in left.items()), *[f"object: {name}" for name in left])
finish(OK, f"etcd on {local.NODE} is healthy." if only_etcd else f"PostgreSQL on {', '.join(ARGUMENTS)} is in service.")
