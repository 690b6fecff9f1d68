# The state before a shutdown or the stop of a host, and what Quiesce changed. The cluster itself keeps it.
# uses: cephcli.py cluster.py maintenance.py plugin.py
import json
from typing import List, Mapping, NamedTuple, Optional, Sequence

import maintenance
from cephcli import Command, ceph
from cluster import OSDS, RECORD, Cluster, read
from plugin import Failure

KEY = "quiesce/before"
FORMAT = 1


class Record(NamedTuple):
    # An OSD whose up_from is greater has started since.
    epoch: int = 0
    # The OSDs and monitors that were down, and the managers and MDS that ran.
    down: Sequence[str] = ()
    ran: Sequence[str] = ()
    # A shutdown has begun; it has got past the clients, so daemons may be stopped.
    shutdown: bool = False
    closed: bool = False
    # What Quiesce changed. Each is written just before the change.
    noout: bool = False
    filesystems: Sequence[str] = ()
    # For each stopped host, the OSDs on which Quiesce set noout.
    hosts: Mapping[str, Sequence[str]] = {}
    # The ids of the file systems whose standby-replay Quiesce turned off, and of those that were down before.
    standby_replay: Sequence[int] = ()
    offline: Sequence[int] = ()
    # Those of `hosts` that ran an MDS. Ceph forgets where a stopped one was.
    with_mds: Sequence[str] = ()

    def exists(self) -> bool:
        return self.shutdown or bool(self.hosts)

    def covers(self, hosts: Sequence[str]) -> bool:
        """Tells whether the record describes these hosts before their stop. No hosts means the cluster."""
        return self.exists() and (self.shutdown or all(host in self.hosts for host in hosts))

    def with_hosts(self, hosts: Mapping[str, Sequence[str]], with_mds: Sequence[str]) -> "Record":
        return self._replace(hosts=hosts, with_mds=[host for host in hosts if host in with_mds])

    def text(self) -> str:
        return json.dumps(dict(self._asdict(), format=FORMAT), separators=(",", ":"), sort_keys=True)

    def write(self) -> Command:
        return ceph("config-key", "set", KEY, self.text()) if self.exists() else ceph("config-key", "rm", KEY)


def of(cluster: Cluster) -> Record:
    if KEY not in cluster[RECORD]:
        return Record()
    try:
        fields = json.loads(cluster[RECORD][KEY])
        if fields.pop("format") == FORMAT:
            return Record(**fields)
    except (AttributeError, KeyError, TypeError, ValueError):
        pass
    raise Failure(f"The config-key {KEY} is no record of format {FORMAT}. Read it, and remove it by hand.")


def save(record: Record, cluster: Cluster) -> None:
    """Writes the record if it differs, and reads it back."""
    if record.text() == of(cluster).text():
        return
    stored = of(read(RECORD, after=[record.write()]))
    if stored.text() != record.text():
        raise Failure(f"The config-key {KEY} does not hold what was written.")


def is_outdated(cluster: Cluster) -> bool:
    """Tells whether somebody has ended the recorded shutdown by hand: noout is gone, and most OSDs have started since."""
    record = of(cluster)
    started = [osd["up_from"] > record.epoch for name, osd in cluster.osds().items() if name not in record.down]
    return not cluster.has_noout() and 2 * sum(started) > len(started)


def osds_were_stopped(cluster: Cluster) -> bool:
    """Tells whether an earlier shutdown has stopped the OSDs. The map keeps up to 30 % of them as up."""
    record = of(cluster)
    expected = [osd for name, osd in cluster.osds().items() if name not in record.down]
    return record.shutdown and not is_outdated(cluster) and 2 * sum(osd["up"] for osd in expected) < len(expected)


def is_past_clients(cluster: Cluster) -> bool:
    """Tells whether this is the rest of an aborted shutdown, in which no OSD could answer or serve a client."""
    return of(cluster).closed and osds_were_stopped(cluster)


def renewed(cluster: Cluster) -> Record:
    """Returns the state of now, in which what earlier runs stopped does not count as down.

    What somebody has undone by hand is dropped, so that an old record does not claim a later flag.
    """
    old = of(cluster)
    down = cluster.monitors_down() + cluster.osds_down()
    stopped = osds_were_stopped(cluster)
    closed = old.closed and (stopped or cluster.has_noout())
    hosts = {host: [osd for osd in osds if cluster.has_noout(osd)] for host, osds in old.hosts.items()}
    hosts = {host: osds for host, osds in hosts.items()
             if osds or cluster.daemons_on([host]) & (set(down) - set(old.down)) or not cluster.spellings(host)}
    ours = set(down) if closed or stopped else cluster.daemons_on(hosts)
    ran = {daemon for daemon in cluster.placement() if daemon.startswith(("mgr.", "mds."))}
    noout = old.noout and cluster.has_noout()
    return Record(epoch=cluster[OSDS]["epoch"],
                  down=[daemon for daemon in down if daemon not in ours or daemon in old.down],
                  ran=sorted(ran.union(old.ran if closed or stopped or hosts else ())),
                  shutdown=old.shutdown, closed=closed, noout=noout,
                  filesystems=old.filesystems, standby_replay=old.standby_replay, offline=old.offline).with_hosts(hosts, old.with_mds)


def remedy(cluster: Cluster, down: Sequence[str], but: Sequence[str] = ()) -> str:
    """Returns the runbook that starts these daemons, leaving aside the hosts in `but` and those in maintenance mode."""
    record = of(cluster)
    but = [*but, *maintenance.nodes(cluster)]
    destroyed = cluster.destroyed()
    down = [daemon for daemon in down if daemon not in destroyed]
    nodes: List[str] = [node for node in cluster.by_node(down) if cluster.inventory.node(node) and node not in but]
    stopped: Optional[str] = next((node for node in nodes if node in record.hosts), None)
    if nodes and record.closed and not is_outdated(cluster):
        return "ceph-restart"
    if stopped or len(nodes) == 1:
        return f"ceph-start-host {stopped or nodes[0]}"
    return "ceph-restart" if nodes else ""
