#!/usr/bin/env python3
# Checks that the nodes are online, that Pacemaker has started their resources, and that DRBD has caught up.
# uses: crm.py drbd.py
from typing import List

import crm
import drbd
from script import ARGUMENTS, OK, WARNING, eventually, finish


def left() -> List[str]:
    cluster = crm.query()
    if isinstance(cluster, str):
        return [cluster]
    names = [cluster.name_of(node) for node in ARGUMENTS]
    primaries = {service + crm.PRIMARY for name in names for service in cluster.services(name)}
    return ([f"{name} is offline" for name in names if not cluster.is_online(name)]
            or [failure for failure in cluster.failures() if failure.split()[-1] in names]
            or cluster.unsettled()
            or [crm.outage(service) for service in sorted(cluster.down() & primaries)]
            or drbd.not_current(cluster))


problems = [] if eventually(lambda: not left(), 20) else left()
if problems:
    finish(WARNING, f"Not back in service: {', '.join(problems)}.", *[f"object: {problem}" for problem in problems])
finish(OK, f"{', '.join(ARGUMENTS)} is online, and Pacemaker has nothing left to do.")
