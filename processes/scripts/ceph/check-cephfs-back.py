#!/usr/bin/env python3
# Checks that each file system that is not down has an active MDS for every rank.
# uses: cluster.py filesystems.py osd_flags.py plugin.py
import filesystems
import osd_flags
from cluster import FILESYSTEMS, OSDS, Cluster, read
from plugin import CRITICAL, OK, Result, check, listed, verb


def decide(cluster: Cluster) -> Result:
    left = [(f"CephFS {name}", progress) for name, progress in filesystems.starting(cluster).items()]
    cause = " " + osd_flags.CONSEQUENCES["pause"] if osd_flags.find(cluster, "pause") else ""
    if left:
        return Result(CRITICAL, f"{listed(name for name, _ in left)} {verb(len(left))} not active yet.{cause}", left)
    return Result(OK, "No file system waits for an MDS.")


if __name__ == "__main__":
    check(lambda _: decide(read(FILESYSTEMS, OSDS)))
