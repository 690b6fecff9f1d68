#!/usr/bin/env python3
# Reads from the cluster's record which daemons ran before.
# uses: cluster.py plugin.py record.py
# Arguments: [HOST...]. It prints the second argument of start-daemons.py.
from typing import Sequence

import record
from cluster import RECORD, read
from plugin import command


def decide(before: record.Record, hosts: Sequence[str]) -> str:
    if not before.covers(hosts):
        return "*"
    down = [daemon for daemon in before.down if daemon.startswith("osd.")]
    return " ".join(["osd.*", *before.ran] + (["except", *down] if down else []))


if __name__ == "__main__":
    command(lambda hosts: decide(record.of(read(RECORD)), hosts))
