#!/usr/bin/env python3
# Starts PostgreSQL on the former leader, then on the replicas, and ends the pause of the shutdown.
# uses: members.py
from typing import Any, List

import local
import members
from script import EXPECTED, FAILED, NOT_HERE, SKIPPED, done, eventually, finish


def start(name: str) -> str:
    """A paused Patroni starts no PostgreSQL by itself."""
    def has_answered(now: members.Cluster) -> bool:
        answering = [member for member in now.members if member.own]
        return name in [member.name for member in answering] or set(EXPECTED) <= {member.node for member in answering} | set(local.ETCD_ONLY)

    eventually(members.holds(has_answered), 120)
    member = members.read().named(name)
    if not member or not member.own:
        return member.error if member else f"Patroni does not run on {name}."
    return "" if member.runs() else "Patroni says: " + local.send("POST", member.url + "/restart", {})[1]


def restore_leader(name: str) -> None:
    """Without a running leader, the end of the pause would start a race between the members."""
    answer = start(name)
    # During a pause only a primary takes the lock by itself. In a standby cluster, this request promotes nothing.
    if cluster.is_standby() and eventually(members.holds(lambda now: any(member.name == name and member.runs() for member in now.members)), 120):
        if not members.read().leader():
            answer = "Patroni says: " + local.send("POST", local.URL + "/failover", {"candidate": name})[1]
    if not eventually(members.holds(members.Cluster.leader), 120):
        finish(FAILED, f"The former leader {name} does not lead, so the cluster stays paused. {answer}")


def stopped(now: members.Cluster, names: List[str]) -> List[str]:
    """Those that ran before and do not now. Patroni forgets a member that is off, which may be on a skipped node."""
    listed = [member.name for member in now.members if member.name in names and member.node not in SKIPPED and not member.runs()]
    unlisted_nodes = set(EXPECTED) - {member.node for member in now.members} - set(local.ETCD_ONLY)
    return listed + [name for name in names if not now.named(name) and name not in SKIPPED and unlisted_nodes]


def remove_record(**settings: Any) -> None:
    local.change_settings({members.RECORD: None, **settings})
    if not eventually(members.holds(lambda now: members.RECORD not in now.settings), 30):
        finish(FAILED, "Patroni still shows the record of the shutdown.")


if local.has_only_etcd():
    finish(NOT_HERE, "This host has only etcd.")
eventually(members.look, 120)
cluster = members.cluster()
record = cluster.shutdown()
if not record:
    if members.RECORD in cluster.settings:
        remove_record()
    done("No pause of a shutdown is in effect.")

if record["leader"] and not cluster.leader():
    restore_leader(record["leader"])
replicas = [name for name in record["ran"] if name != record["leader"]]
answers = {name: start(name) for name in stopped(cluster, replicas)}
if record["paused"]:
    # Nothing else would start them during the operator's pause, and a retry needs the record.
    eventually(members.holds(lambda now: not stopped(now, replicas)), 30)
    for name in stopped(members.read(), replicas):
        finish(FAILED, f"PostgreSQL does not run on {name}, as it did before the shutdown. {answers.get(name, '')}")
    remove_record()
    done("Started PostgreSQL. The operator's pause stays.")
remove_record(pause=None)
done("Started PostgreSQL. Patroni is no longer paused.")
