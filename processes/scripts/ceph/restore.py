#!/usr/bin/env python3
# Unsets the noout that Quiesce set, brings up the file systems that it took down, and restores their standby-replay.
# An MDS that reports damaged directory entries right after its start is failed over once.
# uses: plugin.py record.py undo.py
# Arguments: [HOST...], to restore only what the stop of these hosts changed.
# It prints JSON. `unrecorded` names what looks like a shutdown's work but is in no record.
import json
import sys
from typing import List

import record
import undo
from plugin import command


def main(hosts: List[str]) -> str:
    cluster = undo.read_for(hosts)
    changes = undo.recorded(cluster, hosts)
    undo.apply(changes)
    record.save(undo.remainder(record.of(cluster), hosts, cluster.inventory.skipped), cluster)
    print(f"done: Undone: {changes.describe() or 'nothing'}.", file=sys.stderr)
    return json.dumps({"undone": changes.describe(), "unrecorded": undo.unrecorded(cluster, hosts).describe()})


if __name__ == "__main__":
    command(main)
