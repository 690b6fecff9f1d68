#!/usr/bin/python3
"""Keeps the PGs of the pool `churn` merging and splitting, as the autoscaler does, and keeps scrubs running. Prints each new pg_num."""
import json
import random
import time
from typing import Any

import rados  # type: ignore[import]

FEWEST, MOST = 8, 16


def send(call: Any, prefix: str, **arguments: object) -> Any:
    """Returns None while Ceph cannot answer, such as during the failover of a manager."""
    try:
        code, out, _ = call(json.dumps({"prefix": prefix, "format": "json", **arguments}), b"")
    except rados.Error:
        return None
    return json.loads(out) if code == 0 and out else None


def is_clean(cluster: Any) -> bool:
    states = (send(cluster.mon_command, "status") or {}).get("pgmap", {}).get("pgs_by_state", [])
    return bool(states) and all(each["state_name"].startswith("active+clean") for each in states)


def churn(cluster: Any) -> None:
    last = 0
    while True:
        pools = (send(cluster.mon_command, "osd dump") or {}).get("pools", [])
        for pool in pools:
            send(cluster.mgr_command, "pg deep-scrub", pgid=f"{pool['pool']}.{random.randrange(pool['pg_num']):x}")
            if pool["pool_name"] == "churn" and pool["pg_num"] != last:
                last = pool["pg_num"]
                print(time.time(), last, flush=True)
            if pool["pool_name"] == "churn" and last == pool["pg_num_target"] == pool["pg_placement_num"] and is_clean(cluster):
                send(cluster.mon_command, "osd pool set", pool="churn", var="pg_num", val=str(MOST if last == FEWEST else FEWEST))
        time.sleep(3)


if __name__ == "__main__":
    with rados.Rados(conffile="") as connection:
        churn(connection)
