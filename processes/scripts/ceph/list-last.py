#!/usr/bin/env python3
# Names the host of the active manager, which a rolling reboot takes last.
# uses: cluster.py plugin.py
from cluster import HOSTS, MANAGERS, Cluster, read
from plugin import OK, UNKNOWN, Result, check


def decide(cluster: Cluster) -> Result:
    hosts = list(cluster.by_node(cluster.managers()[:1])) if cluster[MANAGERS]["active_name"] else []
    if not hosts:
        return Result(UNKNOWN, "Ceph names no host with an active manager.")
    return Result(OK, f"The active manager is on {hosts[0]}.", nodes=[(hosts[0], "active MGR")])


if __name__ == "__main__":
    check(lambda _: decide(read(MANAGERS, HOSTS)))
