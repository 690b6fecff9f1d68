#!/usr/bin/env python3
# Keeps Pacemaker from starting at the next boot, so that the restart can wait for slow nodes.
# uses: boot.py
import boot
from script import ON_BATTERY, done

try:
    was_enabled = boot.disable()
except SystemExit:
    # A node that is fenced at the restart costs less than a power cut.
    if not ON_BATTERY:
        raise
    done("Pacemaker could not be disabled, and may start at the next boot.")
done("Disabled pacemaker.service until the restart." if was_enabled else "Pacemaker does not start at boot.")
