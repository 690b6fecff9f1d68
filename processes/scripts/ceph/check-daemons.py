#!/usr/bin/env python3
# Asks systemd whether the host's Ceph daemons run, which needs no quorum.
# uses: plugin.py units.py
import os
from typing import Sequence

import units
from plugin import OK, WARNING, Result, check, listed


def names(some: Sequence[units.Unit]) -> str:
    return listed(dict.fromkeys(unit.daemon if unit.kind == "osd" else unit.kind.upper() for unit in some))


def decide(own: Sequence[units.Unit], node: str) -> Result:
    up = [unit for unit in own if unit.state == "active"]
    down = [unit for unit in own if unit.enabled and unit.state != "active"]
    cell = "; ".join(f"{names(some)} {state}" for some, state in ((down, "down"), (up, "up")) if some)
    cells = [(node, cell)] if node and cell else []
    if down:
        startable = node and any(unit.state == "inactive" for unit in down)
        # The same sentence on each host, so that the pages show it once.
        return Result(WARNING, "Ceph daemons are stopped.", [(unit.daemon, unit.state) for unit in down], cells,
                      f"ceph-start-host {node}" if startable else "", "Start them." if startable else "")
    return Result(OK, "The Ceph daemons run.", nodes=cells)


if __name__ == "__main__":
    check(lambda _: decide(units.read(), os.environ.get("QUIESCE_NODE", "")))
