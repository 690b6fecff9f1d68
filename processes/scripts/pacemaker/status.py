#!/usr/bin/env python3
# Checks the quorum, the nodes and the resources.
# uses: crm.py
import crm
from script import CRITICAL, EXPECTED, OK, WARNING, finish

cluster = crm.cluster()
if not cluster.has_quorum():
    finish(CRITICAL, "The cluster has no quorum.")
if cluster.setting(crm.OWN_STOP) is not None:
    finish(CRITICAL, "A shutdown has stopped all resources.", "remedy: pacemaker-restart")
if cluster.has_option(crm.STOP_ALL):
    finish(CRITICAL, "An operator has set stop-all-resources.")

out = {node: "is offline" for node in EXPECTED if not cluster.is_online(cluster.name_of(node))}
out.update({node: "is in the standby that Quiesce has set" for node in EXPECTED if cluster.setting(crm.OWN_STANDBY, cluster.name_of(node))})
active = {resource.attrib["id"].split(":")[0] for resource in cluster.resources() if crm.is_set(resource, "active")}
wanted = {resource.attrib["id"].split(":")[0] for resource in cluster.resources()
          if resource.get("target_role", "").lower() != "stopped" and not crm.is_set(resource, "orphaned")}

problems = [f"{node} {state}" for node, state in out.items()] + [f"{name} is stopped" for name in sorted(wanted - active)]
problems += [f"{resource.get('id')} has failed" for resource in cluster.resources() if crm.is_set(resource, "failed")]
problems = problems or ["Pacemaker is still starting or moving resources" for _ in cluster.unsettled()[:1]]
if problems:
    finish(CRITICAL if wanted and not active else WARNING, f"{', '.join(problems)}.",
           *[f"object: {problem}" for problem in problems],
           *[f"node: {node}: {state}" for node, state in out.items()],
           *[f"remedy: pacemaker-start-host {node}" for node in list(out)[:1]])
standby = [name for name, node in cluster.nodes.items() if crm.is_set(node, "standby")]
finish(OK, "All nodes are online, and all resources run." + (f" An operator has put {', '.join(standby)} in standby." if standby else ""))
