#!/usr/bin/python3
"""Keeps the PGs of the pool `merging` merging, those of `splitting` splitting, and scrubs running. Prints each new pg_num.

Only the other pools are told to scrub. An OSD of Ceph 16 can abort if that request reaches a PG that a split has just made.
"""
import json
import random
import time
from typing import Any

import rados  # type: ignore[import]

# By pool: the change of pg_num, and the seconds from one change to the next.
STEPS = {"merging": (-1, 12), "splitting": (1, 30)}


def send(call: Any, prefix: str, **arguments: object) -> Any:
    """Returns None while Ceph cannot answer, such as during the failover of a manager."""
    try:
        code, out, _ = call(json.dumps({"prefix": prefix, "format": "json", **arguments}), b"")
    except rados.Error:
        return None
    return json.loads(out) if code == 0 and out else None


def churn(cluster: Any) -> None:
    due = dict.fromkeys(STEPS, 0.0)
    while True:
        for pool in (send(cluster.mon_command, "osd dump") or {}).get("pools", []):
            name = pool["pool_name"]
            if name not in STEPS:
                send(cluster.mgr_command, "pg deep-scrub", pgid=f"{pool['pool']}.{random.randrange(pool['pg_num']):x}")
            elif pool["pg_num"] == pool["pg_num_target"] and time.monotonic() > due[name]:
                change, seconds = STEPS[name]
                send(cluster.mon_command, "osd pool set", pool=name, var="pg_num", val=str(pool["pg_num"] + change))
                print(time.time(), name, pool["pg_num"] + change, flush=True)
                due[name] = time.monotonic() + seconds
        time.sleep(3)


if __name__ == "__main__":
    with rados.Rados(conffile="") as connection:
        churn(connection)
