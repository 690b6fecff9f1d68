#!/usr/bin/env python3
# Sets noout for the whole cluster.
# uses: cephcli.py cluster.py plugin.py record.py
from typing import List

import record
from cephcli import ceph
from cluster import OSDS, RECORD, Cluster, read
from plugin import Failure, change


def decide(cluster: Cluster) -> record.Record:
    before = record.of(cluster)
    return before._replace(shutdown=True, closed=True, noout=before.noout or not cluster.has_noout())


def main(arguments: List[str]) -> str:
    if arguments:
        raise Failure("This script takes no arguments. For single hosts there is set-host-noout.py.")
    cluster = read(OSDS, RECORD)
    before = decide(cluster)
    record.save(before, cluster)
    if not read(OSDS, after=[ceph("osd", "set", "noout")]).has_noout():
        raise Failure("noout is not set, although Ceph accepted the command.")
    return "noout is set." if before.noout else "noout was set before, and will stay after the restart."


if __name__ == "__main__":
    change(main)
