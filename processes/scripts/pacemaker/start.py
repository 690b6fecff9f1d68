#!/usr/bin/env python3
# Starts Corosync and Pacemaker if the boot has not.
# uses: script.py
from script import done, run

run("systemctl", "start", "pacemaker")
done("Pacemaker runs.")
