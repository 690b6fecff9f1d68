#!/usr/bin/env python3
# Checks that all PGs are active+clean, and none is inconsistent.
# uses: causes.py cluster.py kinds.py plugin.py record.py
import os

import causes
import kinds
import record
from cluster import OSDS, RECORD, STATUS, Cluster, is_active, read
from plugin import CRITICAL, OK, WARNING, Result, check, verb


def decide(cluster: Cluster, goes_on: bool = False) -> Result:
    """On battery with go-on, active is enough: every acknowledged write is on disk, and recovery would take too long."""
    if record.is_past_clients(cluster):
        return Result(OK, "An earlier shutdown has stopped the OSDs.")
    if not cluster[STATUS]["mgrmap"]["available"]:
        return Result(CRITICAL, "No manager reports on the PGs.")
    total = cluster[STATUS]["pgmap"]["num_pgs"]
    left = [(state, count) for state, count in cluster.pg_states()
            if not is_active(state) or not goes_on and ("clean" not in state or "inconsistent" in state)]
    if not left:
        return Result(OK, f"All {total} PGs are {'active' if goes_on else 'active+clean'}.")
    count = sum(count for _, count in left)
    if all(kinds.is_misplaced(state) for state, _ in left):
        return Result(WARNING, f"{count} of {total} PGs {verb(count)} misplaced, but no copy is missing.", [(kinds.MISPLACED, f"{count} PGs")])
    return Result(CRITICAL, f"{count} of {total} PGs {verb(count)} not clean.",
                  [("+".join(sorted(state)), f"{count} PGs") for state, count in left])


if __name__ == "__main__":
    check(lambda _: causes.explained(decide(read(STATUS, OSDS, RECORD), "QUIESCE_GO_ON" in os.environ)))
