#!/usr/bin/env python3
# Checks that the cluster can spare the daemons of the host to be stopped.
# uses: cluster.py going.py plugin.py spare.py
# Arguments: [--only=mon|osd|standby] HOST...
from typing import List

import going
from cluster import FILESYSTEMS, HOSTS, MANAGERS, OSDS, RECORD, STATUS, read
from plugin import OK, Failure, Result, check, listed
from spare import ask_osds, ask_standbys, monitors

PARTS = {"--only=mon": (monitors, [OSDS, RECORD]),
         "--only=osd": (ask_osds, [OSDS, RECORD]),
         "--only=standby": (ask_standbys, [MANAGERS, FILESYSTEMS])}


def main(arguments: List[str]) -> Result:
    hosts = [argument for argument in arguments if argument not in PARTS]
    parts = [PARTS[argument] for argument in arguments if argument in PARTS] or list(PARTS.values())
    if any(host.startswith("-") for host in hosts):
        raise Failure(f"Expected host names or {listed(PARTS)}, but got: {' '.join(hosts)}.")
    cluster = read(STATUS, HOSTS, *sorted({query for _, queries in parts for query in queries}))
    going.require(cluster, hosts)
    for ask, _ in parts:
        result = ask(cluster, hosts)
        if result.status != OK or len(parts) == 1:
            return result
    return Result(OK, f"The cluster can spare {listed(hosts)}.")


if __name__ == "__main__":
    check(main)
