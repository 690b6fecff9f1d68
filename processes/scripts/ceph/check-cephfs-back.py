#!/usr/bin/env python3
# Checks that each file system that is not down has an active MDS for every rank.
# uses: cluster.py plugin.py
from cluster import FILESYSTEMS, Cluster, read
from plugin import CRITICAL, OK, Result, check, listed, verb


def decide(cluster: Cluster) -> Result:
    left = []
    for name, filesystem in cluster.filesystems().items():
        active = list(cluster.ranks(name).values()).count("up:active")
        needed = max(1, len(filesystem["in"]))
        if active < needed and name not in cluster.filesystems_down():
            left.append((f"CephFS {name}", f"{active} of {needed} ranks active"))
    if left:
        return Result(CRITICAL, f"{listed(name for name, _ in left)} {verb(len(left))} not active yet.", left)
    return Result(OK, "No file system waits for an MDS.")


if __name__ == "__main__":
    check(lambda _: decide(read(FILESYSTEMS)))
