#!/usr/bin/env python3
# Checks that all monitors are in quorum.
# uses: cephcli.py cluster.py maintenance.py plugin.py record.py
from typing import List

import maintenance
import record
from cephcli import NoQuorum
from cluster import HOSTS, OSDS, RECORD, STATUS, Cluster, read
from plugin import CRITICAL, OK, WARNING, Result, check, verb


def decide(cluster: Cluster) -> Result:
    total = cluster[STATUS]["monmap"]["num_mons"]
    missing = total - len(cluster.quorum())
    if not missing:
        return Result(OK, f"MON quorum is {total} of {total}.")
    down = cluster.monitors_down()
    return Result(WARNING, f"{missing} of {total} monitors {verb(missing)} down.", cluster.located(down, "down"),
                  cluster.cells(down, "down"), record.remedy(cluster, down), f"Start {verb(missing, 'it', 'them')}.")


def main(_: List[str]) -> Result:
    try:
        cluster = read(STATUS, HOSTS, OSDS, RECORD)
        return maintenance.advised(cluster, decide(cluster))
    except NoQuorum:
        return Result(CRITICAL, "The monitors have no quorum.", remedy="ceph-restart",
                      advice="Start the monitors, and then the other daemons.")


if __name__ == "__main__":
    check(main)
