#!/usr/bin/env python3
# Fails the active manager over, if it runs on the host to be stopped.
# uses: cephcli.py cluster.py plugin.py
# Arguments: HOST...
from typing import List

from cephcli import ceph, until
from cluster import HOSTS, MANAGERS, read
from plugin import Failure, change, listed

TIMEOUT_SECONDS = 150


def main(hosts: List[str]) -> str:
    if not hosts:
        raise Failure("Name at least one host.")
    cluster = read(MANAGERS, HOSTS)
    own = cluster.daemons_on(hosts)
    if not own.intersection(cluster.managers()[:1]):
        return f"The active manager is not on {listed(hosts)}."
    if own.issuperset(cluster.managers()):
        raise Failure(f"There is no standby manager outside {listed(hosts)}.")

    def not_moved() -> str:
        """The monitors choose the successor, and may choose another one on these hosts."""
        nonlocal cluster
        active = cluster[MANAGERS]["active_name"]
        cluster = read(MANAGERS, after=[ceph("mgr", "fail", active)] if f"mgr.{active}" in own else [])
        moved = cluster[MANAGERS]["available"] and cluster.managers()[0] not in own
        return "" if moved else "no other manager is active"

    until(not_moved, TIMEOUT_SECONDS)
    return f"{cluster.managers()[0]} is active."


if __name__ == "__main__":
    change(main)
