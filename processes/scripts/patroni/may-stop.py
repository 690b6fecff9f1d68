#!/usr/bin/env python3
# Checks that PostgreSQL and etcd can do without these hosts.
# uses: forecast.py members.py problems.py
import forecast
import local
import members
import problems
from script import ADDRESSES, ARGUMENTS, CRITICAL, OK, UNKNOWN, WARNING, finish

going = ", ".join(ARGUMENTS)
others = [node for node in ADDRESSES if node not in ARGUMENTS]
cluster = members.cluster()
if cluster.is_paused():
    finish(CRITICAL, "Patroni is paused, so it would not start PostgreSQL after a reboot.", "advice: Ask who paused it before you resume it.")
strangers = [member.name for member in cluster.members if member.node is None]
if strangers and not set(ARGUMENTS) <= {member.node for member in cluster.members} | set(local.ETCD_ONLY):
    finish(UNKNOWN, f"No node of the inventory has the name or the address of the member {strangers[0]}, so it may be on {going}.")

etcd = members.etcd()
unhealthy = problems.unhealthy(etcd, [*others, None])
if not members.has_quorum(etcd, ARGUMENTS):
    finish(CRITICAL, f"Without {going}, etcd would have no quorum, and PostgreSQL would become read-only.", *problems.objects(unhealthy))
if any(member.node is None for member in etcd) and not set(ARGUMENTS) & set(local.ETCD_ONLY) <= {member.node for member in etcd}:
    finish(UNKNOWN, f"No member of etcd has the name or the address of {going}, so the remaining votes cannot be counted.")
leader = cluster.leader() or finish(CRITICAL, cluster.why_no_leader())
staying = [member for member in cluster.serving() if member.node not in ARGUMENTS]
if not staying:
    finish(CRITICAL, f"Without {going}, no member would have the current data.", *problems.objects(problems.not_streaming(cluster, others)),
           "advice: Bring a replica back or add one, or shut the whole cluster down.")

leaders = [leader] if leader in staying else [member for member in staying if not forecast.obstacle(cluster, member, ARGUMENTS)]
if not leaders:
    finish(CRITICAL, f"No replica can take over from the leader {leader.name}.",
           *[f"object: {member.name}: {forecast.obstacle(cluster, member, ARGUMENTS)}" for member in staying])

behind = problems.behind(cluster, others)
found = {**problems.not_streaming(cluster, others), **behind, **unhealthy}
if cluster.scheduled_switchover:
    found["a switchover is scheduled"] = f"It is due at {cluster.scheduled_switchover['at']}. A reboot of the leader cancels it."
# Patroni may choose any of these leaders, so the answer covers them all
for each in leaders:
    followers = forecast.followers(cluster, each, ARGUMENTS)
    found.update({f"{member.name} loses the source of its cascade": "" for member in staying if member not in [each] + followers})
    if not followers:
        found["only one copy of the data stays in service"] = ""
stalls = [forecast.stall(cluster, each, ARGUMENTS) for each in leaders]
stall = next(filter(None, stalls), None)
if stall:
    verb = "will" if all(each and each[0] for each in stalls) else "may"
    finish(WARNING, f"Writes {verb} stop for the whole reboot of {going}: no commit returns, because {stall[1]}.",
           *problems.objects({"commits stop": "", **found}), "advice: Add a standby, change that setting for the reboot, or plan for the outage.")
if found:
    finish(WARNING, f"The cluster can go on without {going}, but {', and '.join(found)}.", *problems.objects(found))
finish(OK, f"{' and '.join(member.name for member in staying)} stay in service.")
