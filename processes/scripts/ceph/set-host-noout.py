#!/usr/bin/env python3
# Records the state before, and sets noout on the OSDs of the host to be stopped.
# uses: cephcli.py cluster.py going.py plugin.py record.py
# Arguments: HOST...
from typing import List, Sequence

import going
import record
from cephcli import ceph
from cluster import HOSTS, OSDS, RECORD, STATUS, Cluster, read
from plugin import Failure, change, listed


def decide(cluster: Cluster, hosts: Sequence[str]) -> record.Record:
    """Goes by OSD ids, because CRUSH may know a host under another name."""
    before = record.renewed(cluster)
    flagged = dict(before.hosts)
    for host in hosts:
        own = cluster.daemons_on([host]).intersection(cluster.osds())
        flagged[host] = [osd for osd in cluster.all_osds()
                         if osd in flagged.get(host, ()) or (osd in own and not cluster.has_noout(osd))]
    return before.with_hosts(flagged, [*record.of(cluster).with_mds, *filter(cluster.runs_mds, hosts)])


def main(hosts: List[str]) -> str:
    cluster = read(STATUS, HOSTS, OSDS, RECORD)
    going.require(cluster, hosts)
    record.save(decide(cluster, hosts), cluster)
    osds = sorted(cluster.daemons_on(hosts).intersection(cluster.osds()))
    if not osds:
        return f"There is no OSD on {listed(hosts)}."
    after = read(OSDS, after=[ceph("osd", "set-group", "noout", *osds)])
    missed = [osd for osd in osds if not after.has_noout(osd)]
    if missed:
        raise Failure(f"noout is not set on {listed(missed)}, although Ceph accepted the command.")
    return f"noout is set on {listed(osds)}."


if __name__ == "__main__":
    change(main)
