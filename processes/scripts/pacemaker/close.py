#!/usr/bin/env python3
# Stops all resources where they are, so that none moves while the nodes go off.
# uses: closing.py
import os

import closing
import crm
from script import EXPECTED, FAILED, ON_BATTERY, done, eventually, finish

MAX_SECONDS = 1500
FENCING_SECONDS = 20 if ON_BATTERY else 150


def is_over() -> bool:
    now = crm.rejoined()
    return not now.unsettled() or (bool(now.unclean()) and not closing.running(now) and not closing.out_of_reach(now))


def wait() -> crm.Cluster:
    """Gives up early if everything waits for a fencing that does not succeed."""
    now = crm.rejoined()
    for _ in range(MAX_SECONDS // FENCING_SECONDS):
        before, over = now, eventually(is_over, FENCING_SECONDS)
        now = crm.rejoined()
        if over or (before.unclean() and now.unclean() and not now.in_progress() and closing.running(now) == closing.running(before)):
            break
    return now


# On battery nothing waits for a person: the shutdown of a host is gentler on its resources than the power cut.
# The last node is asked only after all others have passed.
if ON_BATTERY and EXPECTED[-1:] == [os.environ.get("QUIESCE_NODE")] and crm.look() is None:
    done("Pacemaker does not answer, so nothing was changed. Each host stops its own services.")

cluster = crm.cluster()
unmanaged = cluster.unmanaged(closing.reachable(cluster))
if unmanaged and not ON_BATTERY:
    finish(FAILED, f"Pacemaker would not stop {', '.join(unmanaged)}. Nothing was changed.")
if not cluster.has_option(crm.STOP_ALL):
    crm.replace(crm.STOP_ALL, "true", crm.OWN_STOP)

cluster = wait()
left = ", ".join(closing.running(cluster) + closing.out_of_reach(cluster))
if not left:
    done("Set stop-all-resources. No resource runs.")
if ON_BATTERY and not cluster.in_progress():
    done(f"Set stop-all-resources. Pacemaker cannot stop these resources, so they are left to the hosts' shutdown: {left}.")
finish(FAILED, f"These resources still run: {left}.")
