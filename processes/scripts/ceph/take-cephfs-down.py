#!/usr/bin/env python3
# Turns standby-replay off, takes each CephFS down, and waits until its journal is flushed.
# uses: cephcli.py cluster.py filesystems.py osd_flags.py plugin.py record.py
import os
from typing import List

import filesystems
import osd_flags
import record
from cephcli import ceph, until
from cluster import FILESYSTEMS, OSDS, RECORD, Cluster, read
from filesystems import ALLOW_STANDBY_REPLAY
from plugin import Failure, change, listed

TIMEOUT_SECONDS = 540
FOLLOWER_SECONDS = 60


def serving(cluster: Cluster) -> List[str]:
    return [name for name in cluster.filesystems() if name not in cluster.filesystems_down() or cluster.ranks(name)]


def still_up(cluster: Cluster) -> str:
    left = serving(cluster)
    return f"CephFS {listed(left)} is not down" if left else ""


def still_followed(cluster: Cluster, names: List[str]) -> str:
    left = [name for name in names if name in filesystems.having(cluster, ALLOW_STANDBY_REPLAY) or filesystems.followers(cluster, name)]
    return f"CephFS {listed(left)} still has standby-replay" if left else ""


def main(_: List[str]) -> str:
    cluster = read(FILESYSTEMS, OSDS, RECORD)
    if not cluster.filesystems():
        return "There is no CephFS."
    if osd_flags.find(cluster, "pause"):
        return "CephFS stays as it is, because no MDS can flush its journal under pause. The restart will replay it."
    before, ids = record.of(cluster), filesystems.ids(cluster)
    up = [name for name in serving(cluster) if name not in filesystems.taken_down(cluster)]
    followed = [name for name in filesystems.having(cluster, ALLOW_STANDBY_REPLAY) if name in up]
    record.save(before._replace(shutdown=True, filesystems=sorted({*before.filesystems, *up}),
                                standby_replay=sorted({*before.standby_replay, *(ids[name] for name in followed)})), cluster)
    # The monitors of Ceph 16 can crash when a rank stops while a daemon follows it (Ceph's issue 55620).
    if still_followed(cluster, up):
        read(after=[ceph("fs", "set", name, "allow_standby_replay", "false") for name in followed])
        try:
            until(lambda: still_followed(read(FILESYSTEMS), up), FOLLOWER_SECONDS)
        except Failure as failure:
            if "QUIESCE_ON_BATTERY" not in os.environ:
                raise
            return f"{failure} CephFS stays up, and the restart will replay its journal."
    if still_up(read(FILESYSTEMS, after=[ceph("fs", "set", name, "down", "true") for name in up])):
        until(lambda: still_up(read(FILESYSTEMS)), TIMEOUT_SECONDS)
    return f"CephFS {listed(cluster.filesystems())} is down." + (" Standby-replay is off until the restart." if followed else "")


if __name__ == "__main__":
    change(main)
