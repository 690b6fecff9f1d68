#!/usr/bin/env python3
# Checks that the cluster can spare the daemons of the host to be stopped.
# uses: cephcli.py cluster.py plugin.py record.py
# Arguments: [--only=mon|osd|standby] HOST...
from typing import Any, List, Sequence, Set

import record
from cephcli import ceph, parsed, send
from cluster import FILESYSTEMS, HOSTS, MANAGERS, OSDS, RECORD, STATUS, Cluster, read
from plugin import CRITICAL, OK, UNKNOWN, Failure, Result, check, last_line, listed, verb

EAGAIN, EBUSY = 11, 16


def ids(daemons: Set[str], kind: str) -> List[str]:
    return sorted(daemon.partition(".")[2] for daemon in daemons if daemon.startswith(kind + "."))


def refusal(sentence: str, objects: Sequence[str], remedy: str, otherwise: str) -> Result:
    runbook, _, node = remedy.partition(" ")
    advice = f"Start {node} first." if node else "Start what is down first." if runbook else otherwise
    return Result(CRITICAL, sentence, [(name, "") for name in objects], remedy=remedy, advice=advice)


def monitors(cluster: Cluster, hosts: Sequence[str]) -> Result:
    """Counts by itself: `mon ok-to-stop` has no JSON, and approves a name that it does not know."""
    total = cluster[STATUS]["monmap"]["num_mons"]
    own = cluster.daemons_on(hosts)
    left, needed = len(set(cluster.quorum()) - own), total // 2 + 1
    if not set(cluster.quorum()) <= set(cluster.placement()):
        return Result(UNKNOWN, "Ceph does not know the host of each monitor.")
    if left >= needed:
        return Result(OK, f"Without {listed(hosts)}, {left} of {total} monitors keep quorum.")
    return refusal(f"Without {listed(hosts)}, only {left} of {total} monitors {verb(left)} left. "
                   f"Quorum needs {needed}.", sorted(own.intersection(cluster.quorum())),
                   record.remedy(cluster, cluster.monitors_down(), hosts), "Add a monitor, or shut the cluster down.")


def osds(cluster: Cluster, hosts: Sequence[str], report: Any) -> Result:
    names = [f"osd.{each}" for each in ids(cluster.daemons_on(hosts), "osd")]
    if report["ok_to_stop"] is True:
        return Result(OK, f"All PGs stay active without {listed(names)}.")
    if not report["num_not_ok_pgs"]:
        return Result(UNKNOWN, "The manager does not know the state of all PGs yet.")
    down = [name for name in cluster.osds_down() if cluster.osds()[name]["in"]]
    return refusal(f"Stopping {listed(names)} would make {report['num_not_ok_pgs']} of "
                   f"{cluster[STATUS]['pgmap']['num_pgs']} PGs inactive.", names, record.remedy(cluster, down, hosts),
                   "Wait for the recovery, or check the pools' min_size.")


def standbys(cluster: Cluster, hosts: Sequence[str], mds_refusal: str) -> Result:
    own = cluster.daemons_on(hosts)
    spellings = {host for name in hosts for host in cluster.spellings(name)}
    gateways = cluster.gateways()
    last = sorted({kind for kind, host in gateways if host in spellings}
                  - {kind for kind, host in gateways if host not in spellings})
    if cluster.managers() and own.issuperset(cluster.managers()):
        last.append("manager")
    if last:
        return refusal(f"{listed(hosts)} {verb(len(hosts), 'runs', 'run')} the last {listed(last)}.", last, "",
                       "Start another one elsewhere, or stop this one yourself if nobody needs it.")
    if mds_refusal:
        return Result(CRITICAL, f"CephFS cannot spare the MDS of {listed(hosts)}.", [("MDS", mds_refusal)],
                      advice="Start a standby MDS elsewhere, or wait until the file system has recovered.")
    return Result(OK, f"No last manager, MDS or gateway runs on {listed(hosts)}.")


def ask_osds(cluster: Cluster, hosts: Sequence[str]) -> Result:
    homeless = sorted(set(cluster.osds()) - set(cluster.osds_down()) - set(cluster.placement()))
    if homeless:
        return Result(UNKNOWN, f"Ceph does not know the host of {listed(homeless)}.")
    own = ids(cluster.daemons_on(hosts), "osd")
    if not own:
        return Result(OK, f"There is no OSD on {listed(hosts)}.")
    if not cluster[STATUS]["mgrmap"]["available"]:
        return Result(UNKNOWN, "No manager is active, so Ceph cannot tell whether OSDs may stop.")
    # All in one question: each alone may be fine when together they are not.
    question = ceph("osd", "ok-to-stop", *own)
    return osds(cluster, hosts, parsed(question, send(question)[0], (0, EAGAIN, EBUSY)))


def ask_standbys(cluster: Cluster, hosts: Sequence[str]) -> Result:
    own = ids(cluster.daemons_on(hosts), "mds")
    if not own or not cluster.filesystems():
        return standbys(cluster, hosts, "")
    answer = send(ceph("mds", "ok-to-stop", *own))[0]
    answer.text("ceph mds ok-to-stop", (0, EBUSY))
    return standbys(cluster, hosts, (last_line(answer.err) or "EBUSY") if answer.code else "")


PARTS = {"--only=mon": (monitors, [RECORD]),
         "--only=osd": (ask_osds, [OSDS, RECORD]),
         "--only=standby": (ask_standbys, [MANAGERS, FILESYSTEMS])}


def main(arguments: List[str]) -> Result:
    hosts = [argument for argument in arguments if argument not in PARTS]
    parts = [PARTS[argument] for argument in arguments if argument in PARTS] or list(PARTS.values())
    if any(host.startswith("-") for host in hosts):
        raise Failure(f"Expected host names or {listed(PARTS)}, but got: {' '.join(hosts)}.")
    cluster = read(STATUS, HOSTS, *sorted({query for _, queries in parts for query in queries}))
    cluster.require(hosts)
    for ask, _ in parts:
        result = ask(cluster, hosts)
        if result.status != OK or len(parts) == 1:
            return result
    return Result(OK, f"The cluster can spare {listed(hosts)}.")


if __name__ == "__main__":
    check(main)
