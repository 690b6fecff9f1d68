#!/usr/bin/env python3
# Checks before a shutdown that the restart will reach a quorum, and will get no node fenced.
# uses: crm.py corosync.py
import corosync
import crm
from script import ARGUMENTS, EXPECTED, OK, WARNING, finish

if ARGUMENTS[:1] != ["shutdown"]:
    finish(OK, "The cluster keeps running.")

cluster, quorum = crm.cluster(), corosync.Quorum()
waits = quorum.will_wait_for_all()
ignores_quorum = cluster.status.find("summary/cluster_options[@no-quorum-policy='ignore']") is not None
# Pacemaker takes its default, true, for a value that it does not understand.
fences = cluster.has_option("stonith-enabled") and (cluster.setting("startup-fencing") or "").lower() not in ("false", "off", "no", "n", "0")

expected = [cluster.find(node) for node in EXPECTED]
absent = [name for name in cluster.nodes if name not in expected and not cluster.is_online(name)]
objects = [f"object: {name}" for name in absent]
if absent and (waits or not cluster.has_quorum()) and not ignores_quorum:
    finish(WARNING, f"After the restart the cluster will have no quorum until {', '.join(absent)} is back{', because of wait_for_all' if waits else ''}.",
           *objects, "advice: Repair these nodes before the restart, or remove them from the cluster.")
if not fences or len(cluster.nodes) == 1:
    finish(OK, "Pacemaker fences no node at its start.")
if absent:
    finish(WARNING, f"At the restart Pacemaker will fence {', '.join(absent)}, which may power it on. No resource starts until that has succeeded.",
           *objects, "advice: If such a node is off and its fence device is dead, confirm that after the restart with stonith_admin --confirm.")
finish(OK, "The restart starts Pacemaker once all nodes are up, so a slow one is not fenced.")
