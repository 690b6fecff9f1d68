#!/usr/bin/env python3
# Checks that this host has what the later steps and the way back need.
# uses: members.py problems.py
from typing import Iterator, List, Tuple

import local
import members
import problems
from script import ARGUMENTS, OK, WARNING, Unknown, finish
from systemd_unit import Unit

Missing = Iterator[Tuple[str, str]]
SHUTDOWN = ARGUMENTS[:1] == ["shutdown"]


def of_etcd_only() -> Missing:
    if local.NODE not in local.ETCD_ONLY:
        yield "role", f"{local.NODE} has only etcd. Give it the role etcd-only in the inventory, or a restart waits for its PostgreSQL."
    etcd = members.own_etcd()
    if not etcd.healthy:
        yield "etcd", f"etcd is not healthy now, and must be after the boot: {etcd.error}. The fact etcdUnit names its unit."


def of_units() -> Missing:
    if not local.SERVICE.exists() or (not local.SERVICE.runs() and local.get(local.URL + "/patroni")):
        yield "patroni-unit", f"Patroni does not run as the unit {local.UNIT}, so it cannot be stopped or started. Set the fact patroniUnit."
    etcd = Unit(local.ETCD_UNIT)
    if etcd.runs() and not etcd.is_wanted():
        yield "etcd-at-boot", f"etcd would not start at boot. Enable the unit {etcd.name}."
    if etcd.runs() and not SHUTDOWN:
        nodes = [member.node for member in members.etcd()]
        if None in nodes and local.NODE not in nodes:
            yield "etcd-vote", f"etcd runs here, but no member has the name or the address of {local.NODE}. So the quorum check may count its vote as staying."


def of_api(urls: List[str]) -> Missing:
    for url in urls:
        # Patroni checks the login, the certificate and the allowlist before it refuses an empty change with 400.
        status, text = local.send("PATCH", url + "/config", {}, 2)
        if status != 400:
            yield "api", f"Patroni would refuse changes from this host: {local.describe(url, status, text)}."


def of_reboot() -> Missing:
    cluster = members.read()
    yield from of_api([local.URL])
    for problem, detail in problems.behind(cluster, [local.NODE]).items():
        yield "backlog", f"{problem}, and the run waits after the boot until it has caught up: {detail}"


def of_shutdown() -> Missing:
    try:
        local.postgresql_runs()
    except Unknown as error:
        yield "pg_ctl", str(error)
    try:
        cluster = members.read()
    except Unknown as error:
        yield "pause", f"This host cannot pause the cluster. If no host can, the shutdown may stop with a question. {error}"
        return
    yield from of_api([member.url for member in cluster.members if member.own])
    leader = cluster.leader()
    if not leader and not cluster.shutdown():
        yield "leader", "The cluster has no leader, so the restart only ends if Patroni can elect one."
    if leader and leader.name == local.NAME and cluster.is_standby() and leader.is_barred("failover"):
        yield "leader", "The tags of this standby leader forbid a failover, so the restart cannot make it the leader again."


missing = dict(of_etcd_only() if local.has_only_etcd() else [*of_units(), *(of_shutdown() if SHUTDOWN else of_reboot())])
if missing:
    finish(WARNING, " ".join(missing.values()), *[f"object: {name}" for name in missing])
finish(OK, "The host has what the later steps need.")
