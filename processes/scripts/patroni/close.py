#!/usr/bin/env python3
# Pauses Patroni so that nothing fails over, and stops PostgreSQL on the leader.
# uses: members.py
import local
import members
from script import FAILED, NOT_HERE, done, eventually, finish

cluster = members.cluster()
record = cluster.settings.get(members.RECORD)
leader = cluster.leader()
if leader:
    paused = record["paused"] if record else bool(cluster.settings.get("pause"))
    record = {"leader": leader.name, "paused": paused, "ran": [member.name for member in cluster.members if member.runs()]}
elif not record:
    finish(FAILED, "The cluster has no leader, so a restart could not know which member has the newest data.")
if record["leader"] != local.NAME:
    finish(NOT_HERE, f"The leader is {record['leader']}.")

local.change_settings({"pause": True, members.RECORD: record})
if not eventually(members.holds(lambda now: all(member.own.get("pause") for member in now.members if member.own)), 90):
    finish(FAILED, "Not every member has seen the pause, so PostgreSQL was not stopped.")
# first the leader: it sends its last WAL to the replicas while it stops
local.stop_postgresql()
done(f"Paused Patroni, and stopped PostgreSQL on the leader {local.NAME}.")
