#!/usr/bin/env python3
# Checks that there is a leader that can commit, that all replicas stream, and that etcd is healthy.
# uses: forecast.py members.py problems.py
import forecast
import members
import problems
from script import CRITICAL, EXPECTED, OK, UNKNOWN, WARNING, Unknown, finish

cluster = members.cluster()
shutdown = cluster.shutdown()
if shutdown and not cluster.leader():
    finish(CRITICAL, "A shutdown has paused Patroni and stopped PostgreSQL.", "remedy: patroni-restart")
etcd = members.etcd()
unhealthy = problems.unhealthy(etcd, [*EXPECTED, None])
if not members.has_quorum(etcd, []):
    finish(CRITICAL, "etcd has no quorum, so Patroni cannot keep a leader.", *problems.objects(unhealthy))
leader = cluster.leader() or finish(CRITICAL, cluster.why_no_leader())
if shutdown and not shutdown["paused"]:
    finish(WARNING, f"{leader.name} leads, but a shutdown has paused Patroni, so nothing would fail over.", "remedy: patroni-restart")

lacking = cluster.lacking(EXPECTED)
found = {**problems.not_streaming(cluster, EXPECTED), **unhealthy}
fields = [f"node: {node}: does not stream" for node in lacking] + [f"remedy: patroni-start-host {node}" for node in lacking[:1]]
if not found:
    # commits that wait are no reason to let the battery run out
    fields.append("battery: note")
try:
    certain, cause = forecast.stall(cluster, leader, []) or (False, "")
except Unknown as error:
    finish(UNKNOWN, str(error), *fields)
if certain:
    found["no commit returns"] = cause
if found:
    finish(WARNING, f"{leader.name} leads, but {', and '.join(found)}.", *problems.objects(found), *fields)
finish(OK, f"{leader.name} leads, and all replicas stream." + (" An operator has paused Patroni." if cluster.is_paused() else ""))
