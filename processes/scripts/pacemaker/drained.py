#!/usr/bin/env python3
# Checks that nothing runs on the nodes, and that their resources have started elsewhere.
# uses: crm.py
import crm
from script import ARGUMENTS, CRITICAL, OK, WARNING, eventually, finish

eventually(lambda: not crm.cluster().unsettled(), 20)
cluster = crm.cluster()
names = [cluster.name_of(node) for node in ARGUMENTS]
going = ", ".join(ARGUMENTS)

running = [f"{resource.get('id')} runs on {node}" for node, name in zip(ARGUMENTS, names) for resource in cluster.resources(name)]
problems = running or cluster.unsettled()
if problems:
    state = "Pacemaker is still moving resources" if cluster.unsettled() else "The standby has no effect"
    finish(WARNING, f"{state}: {', '.join(problems)}.", *[f"object: {problem}" for problem in problems])

down = sorted(cluster.down())
expected = [service for name in names for service in (cluster.setting(crm.EXPECTED_DOWN, name) or "").split()]
outages = [crm.outage(service) for service in down if service not in expected]
if outages:
    finish(CRITICAL, f"The service is down with {going} in standby: {', '.join(outages + cluster.failures())}.",
           *[f"object: {outage}" for outage in outages], "wait: no", f"remedy: pacemaker-start-host {ARGUMENTS[0]}",
           f"advice: End the standby of {going}, so that the service can start there again.")
finish(OK, f"Nothing runs on {going}." + (f" As expected, {', '.join(map(crm.outage, down))}." if down else ""))
