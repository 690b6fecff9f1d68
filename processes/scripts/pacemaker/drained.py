#!/usr/bin/env python3
# Checks that nothing runs on the nodes, and that their resources have started elsewhere.
# uses: crm.py
from typing import List

import crm
from script import ARGUMENTS, OK, WARNING, eventually, finish


def left() -> List[str]:
    cluster = crm.cluster()
    running = [f"{resource.get('id')} runs on {node}" for node in ARGUMENTS for resource in cluster.resources(cluster.name_of(node))]
    return running or cluster.unsettled()


problems = [] if eventually(lambda: not left(), 20) else left()
if problems:
    finish(WARNING, f"Pacemaker is still moving resources: {', '.join(problems)}.", *[f"object: {problem}" for problem in problems])
finish(OK, f"Nothing runs on {', '.join(ARGUMENTS)}.")
