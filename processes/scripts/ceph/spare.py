# Whether the hosts that remain keep the quorum, the PGs and the services. No consent excuses a refusal.
# uses: cephcli.py cluster.py copies.py plugin.py record.py
from typing import Any, List, Optional, Sequence, Set

import copies
import record
from cephcli import ceph, parsed, send
from cluster import STATUS, Cluster
from plugin import CRITICAL, OK, UNKNOWN, Result, last_line, listed, verb

EAGAIN, EBUSY = 11, 16
NO_REPORT = "The manager does not know the state of all PGs yet."
TOO_FEW_COPIES = "Wait for the recovery, or check the pools' min_size."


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


def inactive(cluster: Cluster, hosts: Sequence[str], count: int, reason: str, otherwise: str) -> Result:
    names = [f"osd.{each}" for each in ids(cluster.daemons_on(hosts), "osd")]
    down = [name for name in cluster.osds_down() if cluster.osds()[name]["in"]]
    return refusal(f"Without {listed(names)}, {count} of {cluster[STATUS]['pgmap']['num_pgs']} PGs {verb(count)} "
                   f"inactive{reason}.", names, record.remedy(cluster, down, hosts), otherwise)


def counted(cluster: Cluster, hosts: Sequence[str]) -> Result:
    """Judges by our own count. The cluster has the answers that copies.with_pgs() adds."""
    own = ids(cluster.daemons_on(hosts), "osd")
    short = copies.count(cluster, set(map(int, own)))
    if short.copies:
        return inactive(cluster, hosts, len(short.copies), f", such as {short.copies[0]}", TOO_FEW_COPIES)
    if short.sites:
        return inactive(cluster, hosts, len(short.sites), ": a stretched pool needs a copy in each site",
                        "Stop fewer hosts of this site at a time.")
    if short.unknown:
        return Result(UNKNOWN, NO_REPORT)
    return Result(OK, f"All PGs stay active without {listed('osd.' + each for each in own)}.")


def osds(cluster: Cluster, hosts: Sequence[str], report: Any) -> Optional[Result]:
    """Returns the objection in the report of `osd ok-to-stop`."""
    if report["ok_to_stop"] is True:
        return None
    if not report["num_not_ok_pgs"]:
        return Result(UNKNOWN, NO_REPORT)
    return inactive(cluster, hosts, report["num_not_ok_pgs"], "", TOO_FEW_COPIES)


def standbys(cluster: Cluster, hosts: Sequence[str], mds_refusal: str) -> Result:
    own = cluster.daemons_on(hosts)
    spellings = {host for name in hosts for host in cluster.spellings(name)}
    gateways = cluster.gateways()
    last = sorted({kind for kind, host in gateways if host in spellings}
                  - {kind for kind, host in gateways if host not in spellings})
    if not cluster.managers():
        return refusal("No manager runs.", ["manager"], "", "Start a manager on another host.")
    if own.issuperset(cluster.managers()):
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
    running = [each for each in own if cluster.osds().get(f"osd.{each}", {}).get("up")]
    # All in one question: each alone may be fine when together they are not.
    question = ceph("osd", "ok-to-stop", *running)
    objection = osds(cluster, hosts, parsed(question, send(question)[0], (0, EAGAIN, EBUSY))) if running else None
    return objection or counted(copies.with_pgs(cluster), hosts)


def ask_standbys(cluster: Cluster, hosts: Sequence[str]) -> Result:
    own = ids(cluster.daemons_on(hosts), "mds")
    if not own or not cluster.filesystems():
        return standbys(cluster, hosts, "")
    answer = send(ceph("mds", "ok-to-stop", *own))[0]
    answer.text("ceph mds ok-to-stop", (0, EBUSY))
    return standbys(cluster, hosts, (last_line(answer.err) or "EBUSY") if answer.code else "")


def refusal_of(cluster: Cluster, hosts: Sequence[str]) -> Optional[Result]:
    """Returns the first answer that is not a yes."""
    answers = (ask(cluster, hosts) for ask in (monitors, ask_standbys, ask_osds))
    return next((answer for answer in answers if answer.status != OK), None)
