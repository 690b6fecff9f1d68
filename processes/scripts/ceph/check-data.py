#!/usr/bin/env python3
# Checks that the OSDs are up and the PGs are active+clean.
# uses: cephcli.py cluster.py kinds.py maintenance.py osd_flags.py plugin.py record.py
import os
from typing import List, Mapping, Sequence

import kinds
import maintenance
import osd_flags
import record
from cephcli import polls
from cluster import HOSTS, OSDS, RECORD, STATUS, Cluster, is_active, read, silent
from plugin import CRITICAL, OK, UNKNOWN, WARNING, Items, Result, check, listed, verb

MAX_PINGED = 3
PEERING_SECONDS, PEERING_SECONDS_ON_BATTERY = 25, 8


def startable(cluster: Cluster, down: Sequence[str]) -> List[str]:
    """An OSD that is out while others of its host are up needs a disk, not a start."""
    osds = cluster.osds()
    return [name for own in cluster.by_node(osds).values() for name in own
            if name in down and (osds[name]["in"] or not any(osds[each]["up"] for each in own))]


def objects(cluster: Cluster, down: Sequence[str], errors: Mapping[str, str] = {}) -> Items:
    return cluster.located(down, "down", {**dict.fromkeys(cluster.destroyed(), "destroyed"), **errors})


def decide(cluster: Cluster, mute: Mapping[str, str]) -> Result:
    """`mute` are OSDs that the map has as up, and that do not answer."""
    osds = cluster.osds()
    down = [name for name in osds if name in mute or not osds[name]["up"]]
    states = cluster.pg_states()
    total = sum(count for _, count in states)
    inactive = sum(count for state, count in states if not is_active(state))
    unknown = sum(count for state, count in states if "unknown" in state)
    unclean = sum(count for state, count in states if "clean" not in state)
    osds_down = f"{len(down)} of {len(osds)} OSDs {verb(len(down))} down"
    destroyed = cluster.destroyed()
    disks = f" {listed(destroyed)} {verb(len(destroyed))} destroyed." if destroyed else ""

    def result(status: int, fact: str) -> Result:
        facts = filter(None, [osds_down if down else "", fact])
        sentence = ", and ".join(facts)
        remedy = record.remedy(cluster, startable(cluster, down))
        advice = f"Start {verb(len(down), 'it', 'them')}, and wait until all {total} PGs are active+clean."
        return Result(status, sentence[0].upper() + sentence[1:] + "." + disks, objects(cluster, down, mute),
                      cluster.cells(down, "down"), remedy, advice if remedy else "")

    if not osds:
        return Result(CRITICAL, "The cluster has no OSDs.")
    if len(down) == len(osds):
        return result(CRITICAL, "")
    if not cluster[STATUS]["mgrmap"]["available"]:
        return result(UNKNOWN, "no manager reports on the PGs")
    if inactive and inactive == unknown and not down:
        return result(UNKNOWN, f"the manager has no report on {unknown} of {total} PGs")._replace(may_pass=True)
    if inactive:
        is_brief = all(is_active(state) or kinds.is_in_transition(state) for state, _ in states)
        return result(CRITICAL, f"{inactive} of {total} PGs {verb(inactive)} inactive")._replace(may_pass=is_brief)
    if osd_flags.covering(cluster, "nodown", set(mute)):
        return result(CRITICAL, "clients hang because of nodown")
    if len(mute) >= MAX_PINGED:
        return result(UNKNOWN, "no OSD that was asked has answered")
    if down:
        return kinds.never_tolerated(result(WARNING, ""))
    if unclean:
        left = [state for state, _ in states if "clean" not in state]
        found = result(WARNING, f"{unclean} of {total} PGs {verb(unclean)} not clean")
        if all(map(kinds.is_misplaced, left)):
            return found._replace(objects=[(kinds.MISPLACED, str(unclean))])
        is_passing = all(kinds.is_misplaced(state) or kinds.is_repairing(state) for state in left)
        return kinds.never_tolerated(found._replace(objects=[(kinds.UNRECOVERED, str(unclean))])) if is_passing else found
    return Result(OK, f"All {len(osds)} OSDs are up, and all {total} PGs are active+clean.{disks}")


def is_in_motion(cluster: Cluster) -> bool:
    """Without a manager, the states are old figures."""
    return cluster[STATUS]["mgrmap"]["available"] and any(
        "stale" in state or kinds.is_in_transition(state) for state, _ in cluster.pg_states())


def main(arguments: List[str]) -> Result:
    cluster = read(STATUS, HOSTS, OSDS, RECORD)
    up = [name for name, osd in cluster.osds().items() if osd["up"]]
    mute = silent(up[:1])
    if mute:
        mute.update(silent(up[1:MAX_PINGED]))
    mute.update(osd_flags.hidden_by_nodown(cluster, cluster.daemons_on(record.of(cluster).hosts)))
    # PGs are inactive for a moment whenever an OSD comes or goes, and while they split or merge.
    for _ in polls(PEERING_SECONDS_ON_BATTERY if "QUIESCE_ON_BATTERY" in os.environ else PEERING_SECONDS):
        if mute or not is_in_motion(cluster):
            break
        cluster = read(STATUS, HOSTS, OSDS, RECORD)
    return maintenance.advised(cluster, decide(cluster, mute))


if __name__ == "__main__":
    check(main)
