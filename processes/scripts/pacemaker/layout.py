#!/usr/bin/env python3
# Names the parts of the cluster's layout with which Quiesce has not been tested.
# uses: crm.py corosync.py
import corosync
import crm
from script import ADDRESSES, OK, WARNING, finish

cluster, flags = crm.cluster(), corosync.Quorum().flags


def shows(path: str) -> bool:
    return cluster.status.find(path) is not None


def has(path: str) -> bool:
    return cluster.tree.find(f"configuration//{path}") is not None


version = ".".join((cluster.setting("dc-version") or "of an unknown version").split(".")[:2])
layouts = {
    f"Pacemaker {version}": version != "2.1",
    "remote nodes": has("*[@provider='pacemaker'][@type='remote']"),
    "guest nodes": has("nvpair[@name='remote-node']"),
    "bundles": has("bundle"),
    "globally unique clones": shows("resources/clone[@unique='true']"),
    "DRBD": has("*[@type='drbd']"),
    "DLM": has("*[@type='controld']"),
    "tickets": has("rsc_ticket"),
    "SBD": crm.is_true(cluster.setting("have-watchdog")) or has("*[@type='fence_sbd']") or has("*[@type='external/sbd']"),
    "shutdown-lock": crm.is_true(cluster.setting("shutdown-lock")),
    "a no-quorum-policy other than stop": not shows("summary/cluster_options[@no-quorum-policy='stop']"),
    "a quorum device": "Qdevice" in flags,
    "auto_tie_breaker": "AutoTieBreaker" in flags,
    "last_man_standing": "LastManStanding" in flags,
    "cluster nodes that are not in the inventory": not set(cluster.nodes) <= set(map(cluster.find, ADDRESSES)),
}
untested = [layout for layout, is_used in layouts.items() if is_used]
if untested:
    finish(WARNING, f"Quiesce has not been tested with {', '.join(untested)}.", *[f"object: {layout}" for layout in untested],
           "advice: Its checks may miss a risk here. Try the runbook on a test cluster first.")
finish(OK, "No untested layout was found.")
