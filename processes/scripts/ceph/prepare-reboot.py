#!/usr/bin/env python3
# Records the state before, sets noout on the host's OSDs, and fails the active manager over if it runs there.
# uses: cluster.py fail-over-manager.py plugin.py services.py set-host-noout.py spare.py
# Arguments: HOST... It prints the first argument of check-recovered.py, and what it did on standard error.
import sys
from importlib import import_module
from typing import List

import services
import spare
from cluster import FILESYSTEMS, HOSTS, MANAGERS, OSDS, RECORD, STATUS, read
from plugin import CRITICAL, Failure, command


def main(hosts: List[str]) -> str:
    cluster = read(STATUS, HOSTS, OSDS, MANAGERS, FILESYSTEMS, RECORD)
    # may-stop guards the stop of the OSDs. This only avoids needless changes, and is faster than another call of it.
    refusal = spare.refusal_of(cluster, hosts)
    if refusal and refusal.status == CRITICAL:
        raise Failure(f"{refusal.sentence} {refusal.advice}")
    before = services.describe(cluster, hosts)
    for step in ("set-host-noout", "fail-over-manager"):
        print("done:", import_module(step).main(hosts), file=sys.stderr)
    return before


if __name__ == "__main__":
    command(main)
