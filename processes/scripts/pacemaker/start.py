#!/usr/bin/env python3
# Starts Pacemaker once Corosync sees all nodes, and lets it start at boot again if it did before the shutdown.
# uses: boot.py corosync.py
import boot
import corosync
from script import EXPECTED, FAILED, done, eventually, finish, run

MAX_MINUTES = 8

# Pacemaker fences a node that Corosync has not seen by the time of the first election.
run("systemctl", "start", "corosync")
if not eventually(lambda: corosync.has_pacemaker() or corosync.Quorum().count_nodes() >= len(EXPECTED), 60 * MAX_MINUTES):
    finish(FAILED, f"After {MAX_MINUTES} minutes Corosync sees only {corosync.Quorum().count_nodes()} of {len(EXPECTED)} nodes. "
                   "Pacemaker was not started, because it would fence the others. Start them, or leave them out of the restart.")
run("systemctl", "start", "pacemaker")
done("Pacemaker runs, and starts at boot again." if boot.restore() else "Pacemaker runs.")
