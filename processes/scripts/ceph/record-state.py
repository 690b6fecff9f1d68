#!/usr/bin/env python3
# Records in the cluster which daemons run, for the restart.
# uses: cluster.py filesystems.py plugin.py record.py
from typing import List

import filesystems
import record
from cluster import FILESYSTEMS, HOSTS, OSDS, RECORD, STATUS, Cluster, read
from plugin import change, listed


def decide(cluster: Cluster) -> record.Record:
    now = record.renewed(cluster)
    ids = filesystems.ids(cluster)
    ours = [name for name in now.filesystems if name in filesystems.taken_down(cluster)]
    return now._replace(shutdown=True, filesystems=ours,
                        offline=[ids[name] for name in filesystems.offline(cluster) if name not in ours])


def main(_: List[str]) -> str:
    cluster = read(STATUS, HOSTS, OSDS, FILESYSTEMS, RECORD)
    before = decide(cluster)
    record.save(before, cluster)
    return f"The state is recorded. Down before the shutdown: {listed(before.down) or 'nothing'}."


if __name__ == "__main__":
    change(main)
