#!/usr/bin/env python3
# Checks that no RBD, gateway or CephFS client is left.
# uses: clients.py cluster.py plugin.py record.py
# timeout: 540
from typing import List, Sequence

import clients
import record
from cluster import FILESYSTEMS, HOSTS, OSDS, RECORD, read
from plugin import CRITICAL, OK, Result, check


def decide(found: Sequence[clients.Client]) -> Result:
    if not found:
        return Result(OK, "No client is left.")
    return Result(CRITICAL, clients.summary(found, "still"), [client.item() for client in found],
                  advice="Stop these clients. A killed one stays listed: for about a minute with RBD, "
                         "and for five minutes with CephFS (session_autoclose).")


def main(_: List[str]) -> Result:
    cluster = read(OSDS, HOSTS, FILESYSTEMS, RECORD)
    if record.is_past_clients(cluster):
        return Result(OK, "An earlier shutdown has stopped the clients and the OSDs.")
    return decide(clients.look_twice(cluster))


if __name__ == "__main__":
    check(main)
