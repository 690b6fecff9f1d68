#!/usr/bin/env python3
# Checks that the host's monitor is in quorum, and that its OSDs are up again.
# uses: cephcli.py check-monitors-back.py check-osds-back.py plugin.py
# Arguments: HOST...
from importlib import import_module
from typing import List

from cephcli import in_turn
from plugin import Result, check

monitors, osds = import_module("check-monitors-back"), import_module("check-osds-back")


def main(hosts: List[str]) -> Result:
    return in_turn(lambda: monitors.main(hosts), lambda: osds.main(hosts))


if __name__ == "__main__":
    check(main)
