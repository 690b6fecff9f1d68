#!/usr/bin/env python3
# Checks for clients that no application of the inventory accounts for.
# uses: clients.py cluster.py inventory.py osd_flags.py plugin.py record.py
# timeout: 300
import os
from typing import List, Sequence

import clients
import osd_flags
import record
from cluster import FILESYSTEMS, HOSTS, OSDS, RECORD, read
from inventory import Inventory
from plugin import CRITICAL, OK, WARNING, Result, check, listed


def decide(found: Sequence[clients.Client], inventory: Inventory) -> Result:
    """Ceph cannot tell which program a client is. On a node of the inventory it may be one of the applications."""
    unknown = [client for client in found if not (inventory.applications and inventory.node(client.host))]
    if unknown:
        return Result(WARNING, "Not in the inventory: " + clients.summary(unknown),
                      [client.item() for client in unknown],
                      advice="Stop these clients yourself. The shutdown waits until they are gone.")
    if found:
        return Result(OK, f"All clients are on nodes of the inventory: {listed(sorted({c.host for c in found}))}.",
                      [client.item() for client in found])
    return Result(OK, "No client uses the cluster.")


def main(_: List[str]) -> Result:
    cluster = read(OSDS, HOSTS, FILESYSTEMS, RECORD)
    found = [] if record.is_past_clients(cluster) else clients.look(cluster)
    # On battery, the power cut would take their buffered writes too.
    if found and osd_flags.find(cluster, "pause") and "QUIESCE_ON_BATTERY" not in os.environ:
        return Result(CRITICAL, "pause is set, so clients would stop without flushing their writes. " + clients.summary(found),
                      [client.item() for client in found], advice="The shutdown does not need the flag. Run: ceph osd unset pause")
    return decide(found, cluster.inventory)


if __name__ == "__main__":
    check(main)
