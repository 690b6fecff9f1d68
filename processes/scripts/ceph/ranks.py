# Sees the ranks of a file system through their start, after it has been brought up or made joinable.
# uses: cephcli.py cluster.py filesystems.py
import sys
import time
from typing import Sequence

import filesystems
from cephcli import ceph, parsed, polls, send
from cluster import FILESYSTEMS, PING_SECONDS, Cluster, read

START_SECONDS = 90
# An MDS learns that it is active about a second after the monitors, and then loads the root directory.
LOAD_SECONDS = 3


def wait(names: Sequence[str]) -> Cluster:
    """Gives up quietly, because the runbook's own wait for the MDS follows."""
    for _ in polls(START_SECONDS):
        cluster = read(FILESYSTEMS)
        if not filesystems.starting(cluster).keys() & set(names):
            break
    return cluster


def clear_false_damage(names: Sequence[str]) -> None:
    """A rank that starts afresh can take sound directory entries for corrupt, and answer EIO (Ceph's issue 64058).

    It keeps that list only in memory, so one failover clears it. Its successor finds any real damage again.
    """
    cluster = wait(names)
    daemons = [mds for name in names for mds in cluster.filesystems()[name]["info"].values() if mds["state"] == "up:active"]
    time.sleep(LOAD_SECONDS)
    commands = [ceph("tell", f"mds.{mds['name']}", "damage", "ls", timeout_seconds=PING_SECONDS) for mds in daemons]
    for mds, command, answer in zip(daemons, commands, send(*commands)):
        if answer.code == 0 and {each["damage_type"] for each in parsed(command, answer)} == {"dentry"}:
            read(after=[ceph("mds", "fail", str(mds["gid"]))])
            print(f"done: Failed mds.{mds['name']} over, because it reported damaged directory entries at its start.", file=sys.stderr)
