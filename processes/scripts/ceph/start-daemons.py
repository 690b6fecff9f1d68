#!/usr/bin/env python3
# Starts Ceph daemons, except those that are disabled or were stopped before.
# uses: host_units.py plugin.py units.py
# Arguments: KIND,KIND... [DAEMONS], such as: osd,mgr "osd.* mgr.a except osd.4"
from fnmatch import fnmatchcase
from typing import List, Sequence

import host_units
import units
from plugin import Failure, change, listed


def decide(own: Sequence[units.Unit], daemons: str) -> List[units.Unit]:
    wanted, _, excepted = daemons.partition(" except ")
    return [unit for unit in own if unit.enabled and unit.state != "active" and unit.daemon not in excepted.split()
            and any(fnmatchcase(unit.daemon, pattern) for pattern in wanted.split())]


def main(arguments: List[str]) -> str:
    if len(arguments) not in (1, 2) or not arguments[-1].strip():
        raise Failure("Expected kinds such as osd,mgr, and optionally what list-daemons.py prints.")
    kinds = arguments[0].split(",")
    chosen = decide(units.read(kinds), arguments[1] if arguments[1:] else "*")
    if not chosen:
        return "No daemon had to be started."
    if any(map(host_units.read().is_held, chosen)):
        raise Failure("Nothing is started, because the cluster's target is disabled, as in cephadm's maintenance mode.")
    # An OSD without monitors gives up, and after a few starts systemd refuses more.
    units.systemctl("reset-failed", chosen)
    complaint = units.systemctl("start", chosen)
    running = {unit.name for unit in units.read(kinds) if not unit.is_stopped()}
    left = [unit.daemon for unit in chosen if unit.name not in running]
    if left:
        raise Failure(f"{listed(left)} did not start. {complaint}")
    return f"Started {listed(unit.daemon for unit in chosen)}."


if __name__ == "__main__":
    change(main)
