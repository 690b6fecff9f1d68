#!/usr/bin/env python3
# Records the state before, sets noout on the host's OSDs, and fails the active manager over if it runs there.
# uses: cephcli.py cluster.py fail-over-manager.py kinds.py plugin.py services.py set-host-noout.py spare.py
# Arguments: [--asked] HOST... It prints the first argument of check-recovered.py, and what it did on standard error.
# It refuses hosts that the cluster cannot spare. --asked leaves that to may-stop, for a step with the property disrupts.
import sys
from importlib import import_module
from typing import List

import kinds
import services
import spare
from cephcli import polls
from cluster import FILESYSTEMS, HOSTS, MANAGERS, OSDS, RECORD, STATUS, Cluster, read
from plugin import CRITICAL, Failure, command

PEERING_SECONDS = 60


def require_spared(hosts: List[str]) -> Cluster:
    for _ in polls(PEERING_SECONDS):
        cluster = read(STATUS, HOSTS, OSDS, MANAGERS, FILESYSTEMS, RECORD)
        refusal = spare.refusal_of(cluster, hosts)
        if not refusal or kinds.PEERING not in dict(refusal.objects):
            break
    if refusal and refusal.status == CRITICAL:
        raise Failure(f"{refusal.sentence} {refusal.advice}")
    return cluster


def main(arguments: List[str]) -> str:
    hosts = [argument for argument in arguments if argument != "--asked"]
    cluster = read(STATUS, HOSTS) if "--asked" in arguments else require_spared(hosts)
    before = services.describe(cluster, hosts)
    for step in ("set-host-noout", "fail-over-manager"):
        print("done:", import_module(step).main(hosts), file=sys.stderr)
    return before


if __name__ == "__main__":
    command(main)
