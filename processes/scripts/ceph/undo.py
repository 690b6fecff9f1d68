# What a restart or the start of a host undoes.
# uses: cephcli.py cluster.py inventory.py maintenance.py plugin.py record.py
from typing import NamedTuple, Sequence

import maintenance
import record
from cephcli import ceph
from cluster import FILESYSTEMS, OSDS, RECORD, STATUS, Cluster, read
from inventory import same_host
from plugin import Failure


class Changes(NamedTuple):
    noout: bool = False
    # OSDs or CRUSH hosts with noout.
    groups: Sequence[str] = ()
    filesystems: Sequence[str] = ()

    def describe(self) -> str:
        parts = ["noout"] if self.noout else []
        parts += [f"noout on {group}" for group in self.groups] + [f"CephFS {name} down" for name in self.filesystems]
        return ", ".join(parts)

    def in_effect(self, cluster: Cluster) -> "Changes":
        crush = cluster[OSDS]["crush_node_flags"]
        return Changes(self.noout and cluster.has_noout(),
                       [group for group in self.groups if cluster.has_noout(group) or "noout" in crush.get(group, ())],
                       [name for name in self.filesystems if name in taken_down(cluster)])


def taken_down(cluster: Cluster) -> Sequence[str]:
    """`fs set NAME down true` sets max_mds to 0. Quiesce never uses `fs fail`."""
    return [name for name, filesystem in cluster.filesystems().items() if filesystem["max_mds"] == 0]


def read_for(hosts: Sequence[str]) -> Cluster:
    return read(STATUS, OSDS, RECORD) if hosts else read(OSDS, RECORD, FILESYSTEMS)


def recorded(cluster: Cluster, hosts: Sequence[str]) -> Changes:
    """A skipped host keeps its noout: it is still in maintenance."""
    before = record.of(cluster)
    osds = [osd for host, own in before.hosts.items() for osd in own
            if host not in cluster.inventory.skipped and (not hosts or host in hosts)]
    return (Changes(groups=osds) if hosts else Changes(before.noout, osds, before.filesystems)).in_effect(cluster)


def unrecorded(cluster: Cluster, hosts: Sequence[str]) -> Changes:
    """Returns what runbooks that kept no record would have changed. An operator may have done the same."""
    before = record.of(cluster)
    if not hosts:
        return Changes() if before.shutdown else Changes(True, (), taken_down(cluster)).in_effect(cluster)
    others = [*before.hosts, *cluster.inventory.skipped, *maintenance.nodes(cluster)]
    buckets = [same_host(host, cluster[OSDS]["crush_node_flags"]) for host in hosts if host not in others]
    return Changes(groups=list(filter(None, buckets))).in_effect(cluster)


def remainder(before: record.Record, hosts: Sequence[str], skipped: Sequence[str]) -> record.Record:
    """Returns what stays in the record when these hosts, or the whole cluster, are restored."""
    kept = {host: osds for host, osds in before.hosts.items() if host in skipped or (hosts and host not in hosts)}
    left = before._replace(hosts=kept) if hosts else record.Record(before.epoch, before.down, before.ran, hosts=kept)
    return left if left.exists() else record.Record()


def apply(changes: Changes) -> None:
    commands = [ceph("osd", "unset", "noout")] if changes.noout else []
    commands += [ceph("osd", "unset-group", "noout", *changes.groups)] if changes.groups else []
    commands += [ceph("fs", "set", name, "down", "false") for name in changes.filesystems]
    if commands:
        left = changes.in_effect(read(OSDS, *([FILESYSTEMS] if changes.filesystems else []), after=commands)).describe()
        if left:
            raise Failure(f"Ceph accepted the commands, but this is still in effect: {left}.")
