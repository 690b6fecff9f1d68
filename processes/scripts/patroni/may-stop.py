#!/usr/bin/env python3
# Checks that PostgreSQL and etcd can do without these hosts.
# uses: members.py
import members
from script import ADDRESSES, ARGUMENTS, CRITICAL, OK, UNKNOWN, WARNING, finish

going = ", ".join(ARGUMENTS)
cluster = members.cluster()
if cluster.settings.get("pause"):
    finish(CRITICAL, "Patroni is paused, so it would not start PostgreSQL after a reboot.", "advice: Ask who paused it before you resume it.")
strangers = [member.name for member in cluster.members if member.node is None]
if strangers and not set(ARGUMENTS) <= {member.node for member in cluster.members}:
    finish(UNKNOWN, f"No node of the inventory has the name or the address of the member {strangers[0]}, so it may be on {going}.")

etcd = members.etcd()
if not members.has_quorum(etcd, ARGUMENTS):
    finish(CRITICAL, f"Without {going}, etcd would have no quorum, and PostgreSQL would become read-only.")
if not cluster.leader():
    finish(CRITICAL, "The cluster has no leader.")
staying = [member.name for member in cluster.serving() if member.node not in ARGUMENTS]
if not staying:
    finish(CRITICAL, f"Without {going}, no member would have the current data.")

problems = [f"{node} does not stream" for node in cluster.lacking([node for node in ADDRESSES if node not in ARGUMENTS])]
problems += [f"etcd on {member.name} is not healthy" for member in etcd if not member.healthy and member.node not in ARGUMENTS]
if len(staying) == 1:
    problems.append("only one copy of the data stays in service")
if problems:
    finish(WARNING, f"The cluster can go on without {going}, but {', and '.join(problems)}.", *[f"object: {problem}" for problem in problems])
finish(OK, f"{' and '.join(staying)} stay in service.")
