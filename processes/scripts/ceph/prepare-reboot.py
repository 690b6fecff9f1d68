#!/usr/bin/env python3
# Records the state before, sets noout on the host's OSDs, and fails the active manager over if it runs there.
# uses: cluster.py fail-over-manager.py plugin.py services.py set-host-noout.py
# Arguments: HOST... It prints the first argument of check-recovered.py, and what it did on standard error.
import sys
from importlib import import_module
from typing import List

import services
from cluster import HOSTS, STATUS, read
from plugin import command


def main(hosts: List[str]) -> str:
    before = services.describe(read(STATUS, HOSTS), hosts)
    for step in ("set-host-noout", "fail-over-manager"):
        print(import_module(step).main(hosts), file=sys.stderr)
    return before


if __name__ == "__main__":
    command(main)
