#!/usr/bin/env python3
# If this host is the leader, switches over to a replica that has all its data.
# uses: members.py
from typing import List

import local
import members
from script import ARGUMENTS, FAILED, done, eventually, finish


def candidates(cluster: members.Cluster) -> List[members.Member]:
    """In synchronous mode Patroni accepts only a synchronous standby, and that role moves while replicas reboot."""
    roles = ("sync_standby", "quorum_standby") if cluster.settings.get("synchronous_mode") else ("replica",)
    fit = [member for member in cluster.serving()
           if member.listed["role"] in roles and member.node not in ARGUMENTS and not member.listed.get("tags", {}).get("nofailover")]
    return sorted(fit, key=lambda member: -(member.own.get("xlog", {}).get("received_location") or 0))


def leads_elsewhere(cluster: members.Cluster) -> bool:
    return any(member.leads() and member.name != local.NAME for member in cluster.members)


if leads_elsewhere(members.cluster()):
    done(f"{local.NAME} is a replica, so no switchover is needed.")
eventually(members.holds(candidates), 60)
before = members.cluster()
heirs = candidates(before) or finish(FAILED, f"No replica that stays can take over from {local.NAME}. Nothing was changed.")

_, answer = local.send("POST", local.URL + "/switchover", {"leader": local.NAME, "candidate": heirs[0].name})
if not eventually(members.holds(leads_elsewhere), 30):
    finish(FAILED, f"The switchover to {heirs[0].name} has not happened. Patroni says: {answer}")
followers = [member.node for member in before.serving() if member.node and member.node not in ARGUMENTS]
eventually(members.holds(lambda cluster: not cluster.lacking(followers)), 30)
done(f"Switched over from {local.NAME}. Patroni says: {answer}")
