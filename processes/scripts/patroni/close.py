#!/usr/bin/env python3
# Pauses Patroni so that nothing fails over, and stops PostgreSQL on the leader.
# uses: members.py
from typing import NoReturn

import local
import members
from script import FAILED, NOT_HERE, ON_BATTERY, SKIPPED, Unknown, done, eventually, finish, run

# Patroni reads this as true. patronictl writes true itself, so a later pause of the operator's is not mistaken for ours.
OUR_PAUSE = "on"


def etcd_is_down() -> bool:
    try:
        return not members.has_quorum(members.etcd(), [])
    except Unknown:
        # It may be only this script that cannot ask etcd.
        return members.look() is None and bool((local.get(local.URL + "/patroni") or {}).get("cluster_unlocked"))


def close_without_etcd() -> NoReturn:
    """Without a quorum Patroni cannot be paused, but neither can it fail over."""
    own = local.get(local.URL + "/patroni") or {}
    if own.get("role") in ("master", "primary"):
        run("systemctl", "stop", local.UNIT)
        local.stop_postgresql()
    elif own.get("failsafe_mode_is_active"):
        finish(NOT_HERE, "Another member leads in failsafe mode.")
    done("etcd has no quorum, so Patroni is not paused. It will elect the leader at the restart.")


def is_settled(cluster: members.Cluster) -> object:
    """A member that holds the lock and does not lead is about to lead, or to be replaced."""
    return cluster.leader() or not cluster.lock_holder() or etcd_is_down()


if members.look() is None and not local.has_only_etcd() and etcd_is_down():
    close_without_etcd()
if not is_settled(members.cluster()):
    eventually(members.holds(is_settled), 45)
cluster = members.cluster()
holder, record = cluster.lock_holder(), cluster.shutdown()
if holder and holder.name != local.NAME and holder.node not in SKIPPED and (holder.leads() or not etcd_is_down()):
    finish(NOT_HERE, f"The leader is {holder.name}.")
# a member that keeps its lock is alive, even if it is too busy to answer
leader = holder if holder and (holder.leads() or not holder.own) else None
if leader or not record:
    record = {"leader": leader.name if leader else "",
              "ran": sorted({member.name for member in cluster.members if member.runs()} | set(record["ran"] if record else [])),
              "paused": record["paused"] if record else cluster.is_paused(),
              "pause": cluster.settings["pause"] if cluster.is_paused() else OUR_PAUSE}
leads_here = record["leader"] == local.NAME

try:
    # before the pause, so that a pg_ctl that does not work changes nothing
    must_stop = leads_here and local.postgresql_runs()
    local.change_settings({"pause": record.get("pause", True), members.RECORD: record})
except Unknown as error:
    if etcd_is_down():
        close_without_etcd()
    if ON_BATTERY:
        done(f"Patroni is not paused, so the replicas stop before the leader. {error}")
    raise
if not eventually(members.holds(lambda now: all(member.own.get("pause") for member in now.members if member.own)), 90) and not ON_BATTERY:
    finish(FAILED, "Not every member has seen the pause, so PostgreSQL was not stopped.")
if must_stop:
    # first the leader: it sends its last WAL to the replicas while it stops
    local.stop_postgresql()
done(f"Paused Patroni, and stopped PostgreSQL on the leader {local.NAME}." if leads_here else "Paused Patroni. No leader had to be stopped first.")
