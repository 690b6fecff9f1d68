#!/usr/bin/env python3
# Checks that the PGs are clean by fresh reports, the host's other daemons are back, and the health has settled.
# uses: causes.py cephcli.py check-pgs-back.py cluster.py plugin.py services.py
# Arguments: BEFORE HOST..., where BEFORE is what prepare-reboot.py printed.
from importlib import import_module
from typing import List

import causes
import services
from cephcli import in_turn
from cluster import HOSTS, OSDS, RECORD, STATUS, hasten_reports, read
from plugin import Failure, Result, check

pgs = import_module("check-pgs-back")


def main(arguments: List[str]) -> Result:
    if len(arguments) < 2:
        raise Failure("Expected what prepare-reboot.py printed, and at least one host.")
    before, *hosts = arguments

    def by_summary() -> Result:
        """Spares a large cluster the list of all PGs, as long as there is something else to wait for."""
        cluster = read(STATUS, OSDS, HOSTS, RECORD)
        waiting = pgs.relapsed(cluster) or pgs.by_summary(cluster)
        if waiting:
            hasten_reports(cluster)
        return waiting or services.compare(cluster, hosts, before)

    return causes.explained(in_turn(by_summary, lambda: pgs.main([]), lambda: services.compare(read(STATUS, HOSTS), hosts, before)))


if __name__ == "__main__":
    check(main)
