#!/usr/bin/env python3
# Checks that the monitors that ran before are in quorum.
# uses: cephcli.py cluster.py plugin.py record.py
# Arguments: [HOST...], to wait for these hosts' monitors only.
from typing import List, Sequence

import record
from cephcli import NoQuorum
from cluster import HOSTS, RECORD, STATUS, Cluster, read
from plugin import CRITICAL, OK, Result, check, listed, verb


def decide(cluster: Cluster, hosts: Sequence[str]) -> Result:
    before = record.of(cluster)
    excused = cluster.daemons_on(cluster.inventory.skipped).union(before.down if before.covers(hosts) else ())
    left = [name for name in cluster.monitors_down()
            if name not in excused and (not hosts or name in cluster.daemons_on(hosts))]
    if left:
        return Result(CRITICAL, f"{listed(left)} {verb(len(left))} not in quorum.", cluster.located(left, "down"))
    return Result(OK, f"MON quorum is {len(cluster.quorum())} of {cluster[STATUS]['monmap']['num_mons']}.")


def main(hosts: List[str]) -> Result:
    try:
        return decide(read(STATUS, HOSTS, RECORD), hosts)
    except NoQuorum:
        return Result(CRITICAL, "The monitors have no quorum, so nothing works yet.", [("quorum", "")])


if __name__ == "__main__":
    check(main)
