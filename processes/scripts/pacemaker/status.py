#!/usr/bin/env python3
# Checks the quorum, the nodes and the resources.
# uses: crm.py
import crm
from script import CRITICAL, EXPECTED, OK, WARNING, finish

MOVING = "Pacemaker is still starting or moving resources"

cluster = crm.cluster()
if not cluster.has_quorum():
    finish(CRITICAL, "The cluster has no quorum.")
if cluster.has_option(crm.STOP_ALL) and cluster.setting(crm.OWN_STOP) is not None:
    finish(CRITICAL, "A shutdown has stopped all resources.", "remedy: pacemaker-restart")
if cluster.has_option(crm.STOP_ALL):
    finish(CRITICAL, "An operator has set stop-all-resources.")

out = {node: "is offline" for node in EXPECTED if not cluster.is_online(cluster.name_of(node))}
out.update({node: "is in the standby that Quiesce has set" for node in EXPECTED if cluster.is_drained(cluster.name_of(node))})
active = {resource.attrib["id"].split(":")[0] for resource in cluster.resources() if crm.is_set(resource, "active")}
down = sorted(cluster.down() - active)

faults = [f"{node} {state}" for node, state in out.items()] + [crm.outage(service) for service in down if not crm.is_primary(service)]
faults += [f"{resource.get('id')} has failed" for resource in cluster.resources() if crm.is_set(resource, "failed")]
faults = faults or ([MOVING] if crm.actions(cluster.cib) else [])
# These alone hold up no shutdown on battery.
notes = [crm.outage(service) for service in down if crm.is_primary(service)] + ([MOVING] if cluster.in_progress() and not faults else [])
if faults or notes:
    finish(CRITICAL if down and not active else WARNING, f"{', '.join(faults + notes)}.",
           *[f"object: {problem}" for problem in faults + notes],
           *[f"node: {node}: {state}" for node, state in out.items()],
           *[f"remedy: pacemaker-start-host {node}" for node in list(out)[:1]],
           *([] if faults else ["battery: note"]))
standby = [name for name, node in cluster.nodes.items() if crm.is_set(node, "standby")]
finish(OK, "All nodes are online, and all resources run." + (f" An operator has put {', '.join(standby)} in standby." if standby else ""))
