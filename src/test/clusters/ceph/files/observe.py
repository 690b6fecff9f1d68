#!/usr/bin/python3
"""Gathers the judge's evidence over one connection to Ceph.

`observe.py maps EPOCH` prints each OSD map from that epoch on.
`observe.py ask QUERY...` prints the answers of the monitors.
`observe.py pgs [POOL_ID...]` keeps printing the time, whether all PGs are clean, and for each OSD the epoch of its oldest report.
A PG of these pools also counts as clean while it moves with all its copies.
"""
import json
import sys
import time
from typing import Any

import rados  # type: ignore[import]


def ask(cluster: Any, query: str, **arguments: int) -> Any:
    return json.loads(cluster.mon_command(json.dumps({"prefix": query, "format": "json", **arguments}), b"")[1])


def print_maps(cluster: Any, first: int) -> None:
    print(json.dumps([ask(cluster, "osd dump", epoch=epoch) for epoch in range(first, ask(cluster, "osd dump")["epoch"] + 1)]))


def is_clean(pg: Any, moving_pools: list[str]) -> bool:
    is_moving = pg["state"] in ("active+remapped", "active+remapped+backfill_wait", "active+remapped+backfilling")
    return bool(pg["state"].startswith("active+clean") or (is_moving and pg["pgid"].partition(".")[0] in moving_pools))


def watch_pgs(cluster: Any, moving_pools: list[str]) -> None:
    while True:
        code, out, _ = cluster.mgr_command(json.dumps({"prefix": "pg dump", "dumpcontents": ["pgs"], "format": "json"}), b"")
        pgs = json.loads(out).get("pg_stats", []) if code == 0 and out else []
        oldest = {osd: min(int(pg["reported_epoch"]) for pg in pgs if osd in pg["acting"])
                  for osd in {osd for pg in pgs for osd in pg["acting"]}}
        clean = bool(pgs) and all(is_clean(pg, moving_pools) for pg in pgs)
        print(time.time(), json.dumps({"clean": clean, "oldest": oldest}), flush=True)
        time.sleep(0.3)


if __name__ == "__main__":
    with rados.Rados(conffile="") as connection:
        if sys.argv[1] == "maps":
            print_maps(connection, int(sys.argv[2]))
        elif sys.argv[1] == "ask":
            print(json.dumps({query: ask(connection, query) for query in sys.argv[2:]}))
        else:
            watch_pgs(connection, sys.argv[2:])
