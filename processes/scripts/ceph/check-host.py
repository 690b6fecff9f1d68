#!/usr/bin/env python3
# Checks that Ceph knows the host, and that cephadm does not hold it in maintenance mode.
# uses: cephcli.py cluster.py going.py maintenance.py plugin.py
# Arguments: [--start] HOST... With --start, the host may be new to Ceph, and the monitors may have no quorum.
from typing import List

import going
import maintenance
from cephcli import NoQuorum
from cluster import HOSTS, STATUS, read
from plugin import OK, Result, check, listed, verb

START = "--start"


def main(arguments: List[str]) -> Result:
    hosts = [argument for argument in arguments if argument != START]
    try:
        cluster = read(STATUS, HOSTS)
    except NoQuorum:
        if START not in arguments:
            raise
        return Result(OK, "Without quorum, Ceph cannot name hosts in maintenance mode. Their daemons are not started.")
    if START not in arguments:
        going.require(cluster, hosts)
    return maintenance.refusal(cluster, hosts) or Result(OK, f"{listed(hosts)} {verb(len(hosts))} not in maintenance mode.")


if __name__ == "__main__":
    check(main)
