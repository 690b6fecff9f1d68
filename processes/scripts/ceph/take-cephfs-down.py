#!/usr/bin/env python3
# Takes each CephFS down, and waits until its journal is flushed.
# uses: cephcli.py cluster.py plugin.py record.py
from typing import List

import record
from cephcli import ceph, until
from cluster import FILESYSTEMS, RECORD, Cluster, read
from plugin import change, listed

TIMEOUT_SECONDS = 540


def still_up(cluster: Cluster) -> str:
    down = cluster.filesystems_down()
    left = [name for name in cluster.filesystems() if name not in down or cluster.ranks(name)]
    return f"CephFS {listed(left)} is not down" if left else ""


def main(_: List[str]) -> str:
    cluster = read(FILESYSTEMS, RECORD)
    if not cluster.filesystems():
        return "There is no CephFS."
    before = record.of(cluster)
    up = [name for name in cluster.filesystems() if name not in cluster.filesystems_down()]
    record.save(before._replace(shutdown=True, filesystems=sorted({*before.filesystems, *up})), cluster)
    if still_up(read(FILESYSTEMS, after=[ceph("fs", "set", name, "down", "true") for name in up])):
        until(lambda: still_up(read(FILESYSTEMS)), TIMEOUT_SECONDS)
    return f"CephFS {listed(cluster.filesystems())} is down."


if __name__ == "__main__":
    change(main)
