# What a restart or the start of a host undoes.
# uses: cephcli.py cluster.py filesystems.py inventory.py maintenance.py plugin.py ranks.py record.py
from typing import NamedTuple, Sequence

import filesystems
import maintenance
import ranks
import record
from cephcli import ceph
from cluster import FILESYSTEMS, NOT_JOINABLE, OSDS, RECORD, STATUS, Cluster, read
from inventory import same_host
from plugin import Failure

SEPARATOR = ", "
# How people read the fields of Changes that hold names, in their order.
TITLES = ("noout on {}", "CephFS {} down", "joinable false on CephFS {}", "standby-replay off on CephFS {}")


class Changes(NamedTuple):
    noout: bool = False
    # OSDs or CRUSH hosts with noout.
    groups: Sequence[str] = ()
    # File systems after `down true`, after `fs fail`, and after `allow_standby_replay false`.
    filesystems: Sequence[str] = ()
    failed: Sequence[str] = ()
    unfollowed: Sequence[str] = ()

    def describe(self) -> str:
        parts = [title.format(name) for title, names in zip(TITLES, self[1:]) for name in names]
        return SEPARATOR.join(["noout"] * self.noout + parts)

    def within(self, description: str) -> "Changes":
        """Returns those that a person has seen in this description."""
        seen = description.split(SEPARATOR)
        return Changes(self.noout and "noout" in seen,
                       *([name for name in names if title.format(name) in seen] for title, names in zip(TITLES, self[1:])))

    def in_effect(self, cluster: Cluster) -> "Changes":
        crush = cluster[OSDS]["crush_node_flags"]
        return Changes(self.noout and cluster.has_noout(),
                       [group for group in self.groups if cluster.has_noout(group) or "noout" in crush.get(group, ())],
                       [name for name in self.filesystems if name in filesystems.taken_down(cluster)],
                       [name for name in self.failed if name in filesystems.having(cluster, NOT_JOINABLE)],
                       [name for name in self.unfollowed if name not in filesystems.having(cluster, filesystems.ALLOW_STANDBY_REPLAY)])


def read_for(hosts: Sequence[str]) -> Cluster:
    return read(STATUS, OSDS, RECORD) if hosts else read(OSDS, RECORD, FILESYSTEMS)


def recorded(cluster: Cluster, hosts: Sequence[str]) -> Changes:
    """A skipped host keeps its noout: it is still in maintenance."""
    before = record.of(cluster)
    osds = [osd for host, own in before.hosts.items() for osd in own
            if host not in cluster.inventory.skipped and (not hosts or host in hosts)]
    if hosts:
        return Changes(groups=osds).in_effect(cluster)
    unfollowed = [name for name, number in filesystems.ids(cluster).items() if number in before.standby_replay]
    return Changes(before.noout, osds, before.filesystems, unfollowed=unfollowed).in_effect(cluster)


def unrecorded(cluster: Cluster, hosts: Sequence[str]) -> Changes:
    """Returns what somebody else may have changed for a shutdown. What Quiesce's own shutdown found so, stays so."""
    before = record.of(cluster)
    if not hosts:
        names = [name for name, number in filesystems.ids(cluster).items() if number not in before.offline]
        return Changes(not before.shutdown, (), [name for name in names if name not in before.filesystems], names).in_effect(cluster)
    others = [*before.hosts, *cluster.inventory.skipped, *maintenance.nodes(cluster)]
    buckets = [same_host(host, cluster[OSDS]["crush_node_flags"]) for host in hosts if host not in others]
    return Changes(groups=list(filter(None, buckets))).in_effect(cluster)


def remainder(before: record.Record, hosts: Sequence[str], skipped: Sequence[str]) -> record.Record:
    """Returns what stays in the record when these hosts, or the whole cluster, are restored."""
    kept = {host: osds for host, osds in before.hosts.items() if host in skipped or (hosts and host not in hosts)}
    left = (before if hosts else record.Record(before.epoch, before.down, before.ran)).with_hosts(kept, before.with_mds)
    return left if left.exists() else record.Record()


def apply(changes: Changes) -> None:
    commands = [ceph("osd", "unset", "noout")] if changes.noout else []
    commands += [ceph("osd", "unset-group", "noout", *changes.groups)] if changes.groups else []
    commands += [ceph("fs", "set", name, "down", "false") for name in changes.filesystems]
    commands += [ceph("fs", "set", name, "joinable", "true") for name in changes.failed]
    read(after=commands)
    if changes.filesystems or changes.failed:
        ranks.clear_false_damage(sorted({*changes.filesystems, *changes.failed}))
    if changes.unfollowed:
        # A follower would take the standby that a later rank needs.
        ranks.wait([*changes.filesystems, *changes.unfollowed])
        read(after=[ceph("fs", "set", name, "allow_standby_replay", "true") for name in changes.unfollowed])
    if any(changes):
        left = changes.in_effect(read(OSDS, FILESYSTEMS)).describe()
        if left:
            raise Failure(f"Ceph accepted the commands, but this is still in effect: {left}.")
