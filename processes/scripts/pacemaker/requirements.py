#!/usr/bin/env python3
# Checks that Pacemaker will obey the standby of a reboot, or stop all resources for a shutdown.
# uses: closing.py
from typing import List

import closing
import crm
import whatif
from script import ARGUMENTS, EXPECTED, OK, WARNING, finish


def overridden(setting: str, node: str = "") -> List[str]:
    """crm_attribute refuses to choose between two values, and knows nothing of rules."""
    sets = cluster.tree.findall(f"{whatif.place(node)}/*/nvpair[@name='{setting}']/..")
    is_plain = len(sets) < 2 and all(found.find("rule") is None for found in sets)
    return [] if is_plain else [f"{setting} of {node or 'the cluster'}"]


cluster = crm.cluster()
is_shutdown = ARGUMENTS[:1] == ["shutdown"]
# A shutdown needs no names, but the restart waits for each node by its name.
names = [cluster.name_of(node) for node in (EXPECTED if is_shutdown else ARGUMENTS[1:])]

settings = overridden(crm.STOP_ALL) if is_shutdown else [setting for name in names for setting in overridden("standby", name)]
if settings:
    finish(WARNING, f"Quiesce cannot change {', '.join(settings)}, because it has a rule or several values.",
           *[f"object: {setting}" for setting in settings], "advice: Keep one value without a rule, or delete the setting.")
if not is_shutdown:
    finish(OK, "Quiesce can set the standby.")

stuck = cluster.unmanaged(closing.reachable(cluster)) + closing.out_of_reach(cluster)
if stuck:
    finish(WARNING, f"Except on battery, the shutdown will halt after it has stopped the applications: Pacemaker would not stop {', '.join(stuck)}.",
           *[f"object: {resource}" for resource in stuck],
           "advice: " + ("Fence the lost node first. If you know that it is off, say so with stonith_admin --confirm." if cluster.unclean()
                         else "First put these resources under Pacemaker's control again."))
finish(OK, "Pacemaker manages all resources that run.")
