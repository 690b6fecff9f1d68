#!/usr/bin/env python3
# Checks that the other nodes keep the quorum and a current copy of DRBD's data, and can run the resources.
# uses: crm.py corosync.py drbd.py
import corosync
import crm
import drbd
from script import ARGUMENTS, CRITICAL, OK, UNKNOWN, WARNING, finish

cluster = crm.cluster()
names = [cluster.name_of(node) for node in ARGUMENTS]
going = ", ".join(names)
others = [name for name in cluster.nodes if name not in names]
offline = [f"{name} is offline" for name in others if not cluster.is_online(name)]

quorum = corosync.Quorum()
votes = {name: quorum.votes_by_id.get(node.attrib["id"]) for name, node in cluster.nodes.items()}
online = [name for name, node in cluster.nodes.items() if crm.is_set(node, "online")]
leaving = set(names) | {name for name in online if crm.is_set(cluster.nodes[name], "shutdown")}
staying_votes = quorum.total - sum(votes[name] or 0 for name in leaving)
if staying_votes < quorum.needed or not cluster.has_quorum():
    finish(CRITICAL, f"Without {going} the cluster has no quorum. Votes that stay: {staying_votes}, needed: {quorum.needed}.",
           *[f"object: {fault}" for fault in offline],
           "advice: " + ("Start the nodes that are offline." if offline else "Stop fewer nodes at a time, or shut the whole cluster down."))
if cluster.unclean():
    finish(CRITICAL, f"{cluster.unclean()[0]} is unclean and has not been fenced, so its resources cannot move.")
for name in online:
    if votes[name] is None:
        finish(UNKNOWN, f"{name} is online, but corosync-quorumtool shows no votes for its id {cluster.nodes[name].get('id')}: {quorum.members}")

held = ["the cluster"] if cluster.has_option("maintenance-mode") else [name for name in names if crm.is_set(cluster.nodes[name], "maintenance")]
if held:
    finish(CRITICAL, f"Pacemaker would not move the resources from {going}, because of a maintenance mode.",
           *[f"object: {name} is in maintenance mode" for name in held], "advice: Ask who set that mode before you end it.")
staying = [name for name in others
           if cluster.is_online(name) and not any(crm.is_set(cluster.nodes[name], flag) for flag in ("standby", "maintenance"))]
if not staying:
    finish(CRITICAL, f"Without {going}, no node could run resources.",
           *[f"object: {name}: {'in standby or maintenance mode' if cluster.is_online(name) else 'offline'}" for name in others],
           "advice: Return another node to service first, or shut the whole cluster down.")
drbd.require_current_copies(cluster, names)
after = cluster.without(names)
stuck = cluster.unmanaged(names) or [f"{resource.get('id')} (its stop is blocked)" for name in names for resource in after.resources(name)]
if stuck:
    finish(CRITICAL, f"Pacemaker would not move {', '.join(stuck)} from {going}.")

serving, lost = cluster.services(), cluster.stopped_without(names)
primaries = [service for service in lost if crm.is_primary(service)]
if primaries:
    finish(CRITICAL, f"Without {going}, {', '.join(map(crm.outage, primaries))}: no other copy can be promoted.",
           *[f"object: {crm.title(service)}" for service in primaries], "wait: yes",
           "advice: Wait until another copy has caught up, or remove the constraint that keeps it from being promoted.")

# A service keeps its name as an object when it goes down, so that the approver's consent still covers it after the drain.
services = {crm.title(service): crm.outage(service) for service in sorted(after.down()) if crm.is_primary(service) or cluster.failures()}
services.update({crm.title(service): f"{crm.title(service)} {'' if service in serving else 'is stopped and '}can run nowhere else"
                 for service in lost})
faults = offline + cluster.failures()
if services or faults:
    finish(WARNING, f"The quorum holds without {going}, but {', '.join([*services.values(), *faults])}.",
           *[f"object: {name}" for name in [*services, *faults]])
finish(OK, f"The quorum holds, and {' and '.join(staying)} can run the resources.")
