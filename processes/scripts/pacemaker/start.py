#!/usr/bin/env python3
# Starts Corosync and Pacemaker if the boot has not.
# uses: script.py
from script import OK, finish, run

run("systemctl", "start", "pacemaker")
finish(OK, "Pacemaker runs.")
