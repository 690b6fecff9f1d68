#!/usr/bin/env python3
# Checks that the OSDs that were up before are up again.
# uses: cluster.py osd_flags.py plugin.py record.py
# Arguments: [HOST...], to wait for these hosts' OSDs only.
from typing import List, Sequence

import osd_flags
import record
from cluster import HOSTS, OSDS, RECORD, Cluster, read, silent
from plugin import CRITICAL, OK, Result, check, listed, verb

MAX_PINGED = 5


def expected(cluster: Cluster, hosts: Sequence[str]) -> List[str]:
    """Without a record, an OSD that is down and out counts as dead. A whole host of them is only late."""
    before, osds = record.of(cluster), cluster.osds()
    scope = cluster.daemons_on(hosts) if hosts else osds
    own = [name for name in osds if name in scope]
    if before.covers(hosts):
        dead = set(before.down)
    elif any(osds[name]["up"] for name in own):
        dead = {name for name in own if not osds[name]["up"] and not osds[name]["in"]}
    else:
        dead = set()
    dead |= cluster.daemons_on(cluster.inventory.skipped).union(cluster.destroyed())
    return [name for name in own if name not in dead]


def doubtful(cluster: Cluster, hosts: Sequence[str]) -> List[str]:
    """Returns an OSD of each host that has not started since the record. It never stopped, or the map is old news."""
    before = record.of(cluster)
    osds = cluster.osds()
    old = [name for name in expected(cluster, hosts) if before.covers(hosts) and osds[name]["up_from"] <= before.epoch]
    return [own[0] for own in cluster.by_node(old).values()][:MAX_PINGED]


def barred(cluster: Cluster, osds: Sequence[str]) -> str:
    flags = osd_flags.covering(cluster, "noup", set(osds))
    return f" {listed(flag.fact() for flag in flags)}, so waiting does not help." if flags else ""


def decide(cluster: Cluster, hosts: Sequence[str]) -> Result:
    wanted, down = expected(cluster, hosts), cluster.osds_down()
    left = [name for name in wanted if name in down]
    if left:
        return Result(CRITICAL, f"{listed(left)} {verb(len(left))} not up yet.{barred(cluster, left)}", cluster.located(left, "down"))
    destroyed = cluster.destroyed()
    dead = [f"{name} (destroyed)" for name in destroyed] + [name for name in down if name not in destroyed]
    return Result(OK, f"{len(wanted)} {verb(len(wanted), 'OSD is', 'OSDs are')} up."
                  + (f" The run does not wait for {listed(dead)}." if dead else ""))


def main(hosts: List[str]) -> Result:
    cluster = read(OSDS, HOSTS, RECORD)
    result = decide(cluster, hosts)
    left = silent(doubtful(cluster, hosts)) if result.status == OK else {}
    if left:
        return Result(CRITICAL, f"{listed(left)} did not answer.{barred(cluster, list(left))}", cluster.located(list(left), "silent", left))
    return result


if __name__ == "__main__":
    check(main)
