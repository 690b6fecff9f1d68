#!/usr/bin/env python3
# Stops Ceph daemons, and checks that they are down.
# uses: plugin.py units.py
# Arguments: KIND..., each one of osd, mds, mgr and mon.
from typing import List

import units
from plugin import Failure, change, listed


def main(kinds: List[str]) -> str:
    running = [unit for unit in units.read(kinds) if not unit.is_stopped()]
    for kind in kinds:
        own = [unit for unit in running if unit.kind == kind]
        complaint = units.systemctl("stop", own)
        left = [unit.daemon for unit in units.read([kind]) if not unit.is_stopped()] if own else []
        if left:
            raise Failure(f"{listed(left)} did not stop. {complaint}")
    return f"Stopped {listed(unit.daemon for unit in running)}." if running else "None of these daemons was running."


if __name__ == "__main__":
    change(main)
