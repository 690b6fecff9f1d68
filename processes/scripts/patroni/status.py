#!/usr/bin/env python3
# Checks that there is a leader, that all replicas stream, and that etcd is healthy.
# uses: members.py
import members
from script import CRITICAL, EXPECTED, OK, WARNING, finish

cluster = members.cluster()
if members.RECORD in cluster.settings:
    finish(CRITICAL, "A shutdown has paused Patroni and stopped PostgreSQL.", "remedy: patroni-restart")
etcd = members.etcd()
if not members.has_quorum(etcd, []):
    finish(CRITICAL, "etcd has no quorum, so Patroni cannot keep a leader.")
leader = cluster.leader() or finish(CRITICAL, "The cluster has no leader.")

lacking = cluster.lacking(EXPECTED)
unhealthy = [member.name for member in etcd if not member.healthy and member.node in EXPECTED + [None]]
problems = [f"{node} does not stream" for node in lacking] + [f"etcd on {name} is not healthy" for name in unhealthy]
if problems:
    finish(WARNING, f"{leader.name} leads, but {', and '.join(problems)}.",
           *[f"object: {problem}" for problem in problems],
           *[f"node: {node}: does not stream" for node in lacking],
           *[f"remedy: patroni-start-host {node}" for node in lacking[:1]])
finish(OK, f"{leader.name} leads, and all replicas stream." + (" An operator has paused Patroni." if cluster.settings.get("pause") else ""))
