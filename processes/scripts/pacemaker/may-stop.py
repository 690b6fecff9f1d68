#!/usr/bin/env python3
# Checks that the other nodes keep the quorum, and can run the resources.
# uses: crm.py
import re

import crm
from script import ARGUMENTS, CRITICAL, OK, UNKNOWN, WARNING, call, finish

cluster = crm.cluster()
names = [cluster.name_of(node) for node in ARGUMENTS]
going = ", ".join(names)
others = [name for name in cluster.nodes if name not in names]

votequorum = call("corosync-quorumtool", "-s").stdout
total, needed = (re.search(rf"(?m)^{label}:\s+(\d+)", votequorum) for label in ("Total votes", "Quorum"))
if not total or not needed:
    finish(UNKNOWN, "corosync-quorumtool does not show the votes.")
votes = dict(re.findall(r"(?m)^\s+(\d+)\s+(\d+)\s", votequorum))
staying_votes = int(total[1]) - sum(int(votes.get(cluster.nodes[name].attrib["id"], 0)) for name in names)
if staying_votes < int(needed[1]) or not cluster.has_quorum():
    finish(CRITICAL, f"Without {going} the cluster has no quorum. Votes that stay: {staying_votes}, needed: {needed[1]}.")

unclean = [name for name in cluster.nodes if crm.is_set(cluster.nodes[name], "unclean")]
if unclean:
    finish(CRITICAL, f"{unclean[0]} is unclean and has not been fenced, so its resources cannot move.")
unmanaged = [resource.attrib["id"] for name in names for resource in cluster.resources(name) if not crm.is_set(resource, "managed")]
if unmanaged or cluster.has_option("maintenance-mode") or any(crm.is_set(cluster.nodes[name], "maintenance") for name in names):
    finish(CRITICAL, f"Pacemaker would not move {', '.join(unmanaged) or 'the resources'} from {going}, because of a maintenance mode.")
staying = [name for name in others
           if cluster.is_online(name) and not any(crm.is_set(cluster.nodes[name], flag) for flag in ("standby", "maintenance"))]
if not staying:
    finish(CRITICAL, f"Without {going}, no node could run resources.")

problems = [f"{name} is offline" for name in others if not cluster.is_online(name)]
problems += [f"{name} can run nowhere else" for name in cluster.stopped_without(names)] + cluster.failures()
if problems:
    finish(WARNING, f"The quorum holds without {going}, but {', '.join(problems)}.", *[f"object: {problem}" for problem in problems])
finish(OK, f"The quorum holds, and {' and '.join(staying)} can run the resources.")
