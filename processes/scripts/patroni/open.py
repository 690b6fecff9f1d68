#!/usr/bin/env python3
# Starts PostgreSQL on the former leader, then on the replicas, and ends the pause of the shutdown.
# uses: members.py
import local
import members
from script import FAILED, SKIPPED, done, eventually, finish


def start(name: str) -> str:
    """A paused Patroni starts no PostgreSQL by itself."""
    if not eventually(members.holds(lambda now: any(member.name == name and member.own for member in now.members)), 120):
        return f"Patroni does not answer on {name}."
    member = next(member for member in members.cluster().members if member.name == name)
    return "" if member.runs() else local.send("POST", member.url + "/restart", {})[1]


eventually(members.look, 120)
record = members.cluster().settings.get(members.RECORD) or done("No shutdown has paused this cluster.")
leader = record["leader"]

# without a running leader, the end of the pause would start a race between the members
if not members.cluster().leader():
    answer = start(leader)
    if not eventually(members.holds(members.Cluster.leader), 120):
        finish(FAILED, f"The former leader {leader} does not lead, so the cluster stays paused. {answer}")
for name in record["ran"]:
    if name != leader and name not in SKIPPED:
        start(name)

local.change_settings({members.RECORD: None} if record["paused"] else {members.RECORD: None, "pause": None})
if not eventually(members.holds(lambda now: members.RECORD not in now.settings), 30):
    finish(FAILED, "Patroni still shows the record of the shutdown.")
done("Started PostgreSQL. " + ("The operator's pause stays." if record["paused"] else "Patroni is no longer paused."))
