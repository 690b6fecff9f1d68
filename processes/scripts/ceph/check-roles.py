#!/usr/bin/env python3
# Checks that the shutdown covers each host with a Ceph daemon.
# uses: cluster.py going.py plugin.py
from typing import Dict, Set

from cluster import HOSTS, STATUS, Cluster, read
from going import ROLES
from plugin import OK, WARNING, Result, check, listed, verb


def decide(cluster: Cluster) -> Result:
    kinds: Dict[str, Set[str]] = {}
    for kind, host in [(daemon.partition(".")[0], host) for daemon, host in cluster.placement().items()] + [
            ("rgw", host) for _, host in cluster.gateways()]:
        kinds.setdefault(cluster.inventory.name(host), set()).add(kind)
    faults = []
    for host, own in sorted(kinds.items()):
        node = cluster.inventory.node(host)
        roles = set(node.roles if node else ())
        unordered = sorted((own & {"mon", "osd"}) - roles)
        if host in cluster.inventory.skipped:
            continue
        if not roles & ROLES:
            faults.append((host, f"runs {listed(sorted(own))}, and stays on"))
        elif unordered:
            faults.append((host, f"lacks the role {listed(unordered)}, so its daemons do not stop in order"))
    if faults:
        more = f" {len(faults) - 1} more hosts are not covered." if len(faults) > 2 else ""
        return Result(WARNING, " ".join(f"{host} {fault}." for host, fault in faults[:1 if more else 2]) + more, faults,
                      advice="List each host in the inventory, with its roles: mon, osd, mgr, mds or rgw.")
    others = [node.name for node in cluster.inventory.nodes if not ROLES.intersection(node.roles)]
    stay = f" {listed(others)} {verb(len(others), 'stays', 'stay')} on." if others else ""
    return Result(OK, f"The inventory has all {len(kinds)} Ceph hosts.{stay}")


if __name__ == "__main__":
    check(lambda _: decide(read(STATUS, HOSTS)))
