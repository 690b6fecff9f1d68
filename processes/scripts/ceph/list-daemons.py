#!/usr/bin/env python3
# Reads from the cluster's record which daemons ran before.
# uses: cluster.py plugin.py record.py
# Arguments: [HOST...]. It prints the second argument of start-daemons.py.
from typing import Sequence

import record
from cluster import OSDS, RECORD, read
from plugin import command


def decide(before: record.Record, hosts: Sequence[str], destroyed: Sequence[str] = ()) -> str:
    known = before.covers(hosts)
    down = sorted({daemon for daemon in before.down if known and daemon.startswith("osd.")}.union(destroyed))
    return " ".join((["osd.*", *before.ran] if known else ["*"]) + (["except", *down] if down else []))


def main(hosts: Sequence[str]) -> str:
    cluster = read(OSDS, RECORD)
    return decide(record.of(cluster), hosts, cluster.destroyed())


if __name__ == "__main__":
    command(main)
