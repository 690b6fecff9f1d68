#!/usr/bin/env python3
# Checks that Quiesce has been tested with the layout of this cluster.
# uses: members.py
import local
import members
from script import OK, WARNING, finish

TESTED_MAJOR_VERSIONS = (3, 4)

cluster = members.cluster()
nodes = [member.node for member in cluster.members if member.node]
untested = [f"{dcs} as the DCS, whose quorum is not checked" for dcs in ("consul", "zookeeper", "exhibitor", "kubernetes", "raft") if dcs in local.CONFIG]
untested += sorted({f"Patroni {member.version()[0]}" for member in cluster.members if member.own and member.version()[0] not in TESTED_MAJOR_VERSIONS})
untested += [layout for layout, found in {
    "version 2 of etcd's API": "etcd" in local.CONFIG,
    "Citus": "citus" in local.CONFIG,
    "quorum commit": cluster.has_quorum_commit(),
    "a replica with the tag nostream": any(local.is_on(member.tags(), "nostream") for member in cluster.members),
    "a standby cluster that reads only an archive": cluster.is_standby() and not any(map(cluster.settings["standby_cluster"].get, ("host", "port"))),
    "a member that matches no node of the inventory": len(nodes) < len(cluster.members),
    "several members on one host": len(set(nodes)) < len(nodes),
}.items() if found]
if untested:
    finish(WARNING, f"Quiesce has not been tested with {', or with '.join(untested)}.", *[f"object: {layout}" for layout in untested],
           "advice: Try this runbook on a test cluster of the same layout first.")
finish(OK, "Quiesce has been tested with this layout.")
