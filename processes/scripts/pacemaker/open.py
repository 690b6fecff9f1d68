#!/usr/bin/env python3
# Waits until all nodes have joined, and lets the resources start.
# uses: crm.py
from typing import List

import crm
from script import EXPECTED, FAILED, done, eventually, finish


def missing() -> List[str]:
    cluster = crm.look()
    return [node for node in EXPECTED if cluster is None or not cluster.is_online(cluster.name_of(node))]


if not eventually(lambda: not missing(), 300):
    finish(FAILED, f"These nodes have not joined within five minutes: {', '.join(missing())}. The resources stay stopped. {crm.why_silent()}")
done("Unset stop-all-resources." if crm.restore(crm.STOP_ALL, crm.OWN_STOP) else "No shutdown had stopped the resources.")
