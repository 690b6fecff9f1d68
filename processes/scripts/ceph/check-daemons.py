#!/usr/bin/env python3
# Asks systemd whether the host's Ceph daemons and gateways run, which needs no quorum.
# uses: host_units.py plugin.py units.py
import os
from typing import Sequence

import host_units
import units
from plugin import OK, WARNING, Result, check, listed


def names(some: Sequence[units.Unit]) -> str:
    return listed(dict.fromkeys(unit.daemon if unit.kind == "osd" else unit.kind.upper() for unit in some))


def decide(host: host_units.HostUnits, node: str) -> Result:
    """Each sentence is the same on all hosts, so that the pages show it once."""
    own = host.daemons
    if not own:
        return Result(WARNING, "systemd knows no Ceph daemon.", [("no unit", "")], [(node, "no unit")] if node else [],
                      advice="Enable the host's units, end its maintenance mode, or correct its roles.")
    up = [unit for unit in own if unit.state == "active"]
    down = [unit for unit in own if unit.state != "active" and (unit.enabled or not up)]
    cell = "; ".join(f"{names(some)} {state}" for some, state in ((down, "down"), (up, "up")) if some)
    cells = [(node, cell)] if node else []
    if not down:
        return Result(OK, "The Ceph daemons run.", nodes=cells)
    objects = [(unit.daemon, unit.state) for unit in down]
    if any(map(host.is_held, down)):
        return Result(WARNING, "Ceph daemons are stopped, and their target is disabled.", objects, cells,
                      advice=f"If the host is in maintenance mode, end it: ceph orch host maintenance exit {node or 'HOST'}")
    startable = node and any(unit.enabled and unit.state == "inactive" and unit.kind in units.KINDS for unit in down)
    return Result(WARNING, "Ceph daemons are stopped.", objects, cells,
                  f"ceph-start-host {node}" if startable else "", "Start them." if startable else "")


if __name__ == "__main__":
    check(lambda _: decide(host_units.read(), os.environ.get("QUIESCE_NODE", "")))
