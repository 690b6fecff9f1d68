#!/usr/bin/env python3
# Checks that no OSD, MDS, manager or monitor runs on the host.
# uses: plugin.py units.py
import units
from plugin import CRITICAL, OK, Result, check, listed, verb


def main(_: object) -> Result:
    left = [unit for unit in units.read() if not unit.is_stopped()]
    if left:
        return Result(CRITICAL, f"{listed(unit.daemon for unit in left)} {verb(len(left), 'has', 'have')} not stopped.",
                      [(unit.daemon, unit.state) for unit in left])
    return Result(OK, "The daemons have stopped.")


if __name__ == "__main__":
    check(main)
