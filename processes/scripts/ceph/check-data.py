#!/usr/bin/env python3
# Checks that the OSDs are up and the PGs are active+clean.
# uses: cluster.py maintenance.py osd_flags.py plugin.py record.py
import time
from typing import List, Mapping, Sequence

import maintenance
import osd_flags
import record
from cluster import HOSTS, OSDS, RECORD, STATUS, Cluster, is_active, read, silent
from plugin import CRITICAL, OK, UNKNOWN, WARNING, Items, Result, check, listed, verb

MAX_PINGED = 3
PEERING_SECONDS = 8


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
        return result(UNKNOWN, f"the manager has no report on {unknown} of {total} PGs")
    if inactive:
        return result(CRITICAL, f"{inactive} of {total} PGs {verb(inactive)} inactive")
    if osd_flags.covering(cluster, "nodown", set(mute)):
        return result(CRITICAL, "clients hang because of nodown")
    if len(mute) >= MAX_PINGED:
        return result(UNKNOWN, "no OSD that was asked has answered")
    if down:
        return result(WARNING, "")
    if unclean:
        # A PG that is only remapped has all its copies.
        misplaced = all("clean" in state or ("remapped" in state and not state & {"degraded", "undersized"})
                        for state, _ in states)
        found = result(WARNING, f"{unclean} of {total} PGs {verb(unclean)} not clean")
        return found._replace(objects=[("misplaced PGs", str(unclean))]) if misplaced else found
    return Result(OK, f"All {len(osds)} OSDs are up, and all {total} PGs are active+clean.{disks}")


def main(_: List[str]) -> Result:
    cluster = read(STATUS, HOSTS, OSDS, RECORD)
    up = [name for name, osd in cluster.osds().items() if osd["up"]]
    mute = silent(up[:1])
    if mute:
        mute.update(silent(up[1:MAX_PINGED]))
    mute.update(osd_flags.hidden_by_nodown(cluster, cluster.daemons_on(record.of(cluster).hosts)))
    if not mute and any(state & {"peering", "activating", "stale"} for state, _ in cluster.pg_states()):
        # PGs are inactive for a moment whenever an OSD comes or goes.
        time.sleep(PEERING_SECONDS)
        cluster = read(STATUS, HOSTS, OSDS, RECORD)
    return maintenance.advised(cluster, decide(cluster, mute))


if __name__ == "__main__":
    check(main)
