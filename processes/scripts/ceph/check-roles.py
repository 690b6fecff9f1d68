#!/usr/bin/env python3
# Checks that the run covers each host with a Ceph daemon.
# uses: cluster.py going.py plugin.py
# Arguments: [--reboot], for a rolling reboot instead of a shutdown.
from typing import Dict, List, Set

from cluster import HOSTS, STATUS, Cluster, read
from going import ROLES
from plugin import OK, WARNING, Failure, Result, check, listed, verb


def decide(cluster: Cluster, reboots: bool = False) -> Result:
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
            faults.append((host, f"runs {listed(sorted(own))}, and {'is not rebooted' if reboots else 'stays on'}"))
        elif unordered and not reboots:
            faults.append((host, f"lacks the role {listed(unordered)}, so its daemons do not stop in order"))
    if faults:
        more = f" {len(faults) - 1} more hosts are not covered." if len(faults) > 2 else ""
        return Result(WARNING, " ".join(f"{host} {fault}." for host, fault in faults[:1 if more else 2]) + more, faults,
                      advice="List each host in the inventory, with its roles: mon, osd, mgr, mds or rgw.")
    others = [node.name for node in cluster.inventory.nodes if not ROLES.intersection(node.roles)]
    fate = f"{verb(len(others))} not rebooted" if reboots else f"{verb(len(others), 'stays', 'stay')} on"
    stay = f" {listed(others)} {fate}." if others else ""
    return Result(OK, f"The inventory has all {len(kinds)} Ceph hosts.{stay}")


def main(arguments: List[str]) -> Result:
    if arguments not in ([], ["--reboot"]):
        raise Failure(f"Expected no argument or --reboot, but got: {' '.join(arguments)}.")
    return decide(read(STATUS, HOSTS), bool(arguments))


if __name__ == "__main__":
    check(main)
