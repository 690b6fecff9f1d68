#!/usr/bin/env python3
# If this host is the leader, switches over to a replica that has all its data.
# uses: forecast.py members.py
from typing import List

import forecast
import local
import members
from script import ARGUMENTS, FAILED, done, eventually, finish


def contenders(cluster: members.Cluster) -> List[members.Member]:
    """In synchronous mode Patroni accepts only a synchronous standby, and that role moves while replicas reboot."""
    return [member for member in cluster.members
            if member.name != local.NAME and (member.listed["role"] in members.SYNCHRONOUS or not cluster.is_synchronous())]


def candidates(cluster: members.Cluster) -> List[members.Member]:
    return [member for member in contenders(cluster) if member in cluster.serving() and member.node not in ARGUMENTS
            and member.name not in cluster.behind() and not forecast.obstacle(cluster, member, ARGUMENTS)]


def leads_elsewhere(cluster: members.Cluster) -> bool:
    return any(member.leads() and member.name != local.NAME for member in cluster.members)


if local.has_only_etcd():
    done("This host has only etcd, so no switchover is needed.")
before = members.read()
if not leads_elsewhere(before) and not candidates(before):
    eventually(members.holds(lambda now: leads_elsewhere(now) or candidates(now)), 60)
    before = members.read()
if leads_elsewhere(before):
    done(f"{local.NAME} is a replica, so no switchover is needed.")
heirs = candidates(before) or finish(FAILED, f"No replica that stays can take over from {local.NAME}. Nothing was changed."
                                     + "".join(f" {name} has {size} MiB to replay." for name, size in before.behind().items()))

# Patroni chooses, unless it could choose badly: it does not know which hosts go next, and it ignores what is left to replay.
request = {"leader": local.NAME}
if len(heirs) == 1 or heirs != contenders(before):
    request["candidate"] = max(heirs, key=lambda member: (member.priority("failover"), member.position())).name
status, answer = local.send("POST", local.URL + "/switchover", request)
if not eventually(members.holds(leads_elsewhere), 0 if 400 <= status < 500 else 30):
    finish(FAILED, f"The switchover from {local.NAME} has not happened. Patroni says: {answer}")
followers = [member.node for member in before.serving() if member.node and member.node not in ARGUMENTS]
eventually(members.holds(lambda now: not now.lacking(followers)), 30)
done(f"Switched over from {local.NAME}. Patroni says: {answer}")
