#!/usr/bin/env python3
# Checks whether somebody has set an OSD flag or taken a file system down.
# uses: cluster.py filesystems.py maintenance.py osd_flags.py plugin.py record.py undo.py
# Arguments: [--only=noout|cephfs|others]. The first two are OK once that change by Quiesce is undone, whoever undid it.
from typing import Callable, Dict, Iterator, List, NamedTuple, Sequence, Tuple

import filesystems
import maintenance
import osd_flags
import record
import undo
from cluster import FILESYSTEMS, HOSTS, OSDS, RECORD, STATUS, Cluster, read
from plugin import CRITICAL, OK, WARNING, Failure, Result, check, listed, verb


class Setting(NamedTuple):
    fact: str
    # The runbook that undoes it, if Quiesce made it.
    remedy: str = ""
    node: str = ""
    flag: str = ""
    consequence: str = ""
    is_note_on_battery: bool = False


PARTS: Dict[str, Tuple[Callable[[Setting], bool], str]] = {
    "": (lambda _: True, "No OSD flag is set."),
    "--only=noout": (lambda each: bool(each.remedy and each.flag), "No noout is left from Quiesce."),
    "--only=cephfs": (lambda each: bool(each.remedy and not each.flag), "No file system is left down by Quiesce."),
    "--only=others": (lambda each: not each.remedy, "Nobody else has set an OSD flag.")}


def own_noout(host: str) -> str:
    return f"noout is set on {host}"


def of_flags(cluster: Cluster) -> Iterator[Setting]:
    """The record knows the host of an OSD that has been destroyed since. Ceph may not."""
    before, placement = record.of(cluster), cluster.placement()
    stopped = {osd: host for host, osds in before.hosts.items() for osd in osds}
    destroyed = cluster.destroyed()
    for flag in osd_flags.find(cluster):
        if flag.name == "noout" and flag.owner in stopped:
            host = stopped[flag.owner]
            yield Setting(own_noout(host), f"ceph-start-host {host}", host, flag.name)
        else:
            node = cluster.inventory.node(placement.get(flag.owner, flag.owner))
            yield Setting(flag.fact(), "ceph-restart" if before.noout and flag == osd_flags.Flag("noout") else "",
                          node.name if node else "", flag.name, osd_flags.CONSEQUENCES.get(flag.name, ""), flag.owner in destroyed)


def of_filesystems(cluster: Cluster) -> Iterator[Setting]:
    ours = undo.recorded(cluster, [])
    for name in cluster.filesystems_down():
        if name in filesystems.offline(cluster):
            yield Setting(f"CephFS {name} is down", "ceph-restart" if name in ours.filesystems else "")
        else:
            yield Setting(f"CephFS {name} is not joinable", consequence="Once its MDS stops, it stays down until it is made joinable.")
    for name in ours.unfollowed:
        yield Setting(f"standby-replay of CephFS {name} is off", "ceph-restart", is_note_on_battery=True)
    for name in filesystems.having(cluster, filesystems.REFUSE_CLIENT_SESSION):
        yield Setting(f"CephFS {name} has refuse_client_session", consequence="A client that stops cannot mount it again.",
                      is_note_on_battery=True)


def settings(cluster: Cluster) -> List[Setting]:
    return list(dict.fromkeys([*of_flags(cluster), *of_filesystems(cluster)]))


def advice(found: Sequence[Setting]) -> str:
    ours = [setting for setting in found if setting.remedy]
    if not ours:
        return f"Quiesce has no record of {verb(len(found), 'this', 'these')}. Ask who did it."
    if len(ours) < len(found):
        return f"Undo only what Quiesce did: {listed(setting.fact for setting in ours)}."
    return f"{'Unset' if all(setting.flag for setting in ours) else 'Undo'} {verb(len(ours), 'it', 'them')}."


def decide(cluster: Cluster, part: str = "") -> Result:
    if part not in PARTS:
        raise Failure(f"Expected no argument or one of {listed(filter(None, PARTS))}, but got: {part}.")
    belongs, all_clear = PARTS[part]
    found = list(filter(belongs, settings(cluster)))
    if not found:
        return Result(OK, all_clear)
    consequences = dict.fromkeys(setting.consequence for setting in found if setting.consequence)
    return Result(CRITICAL if any(setting.flag == "pause" for setting in found) else WARNING,
                  " ".join([listed(setting.fact for setting in found) + ".", *consequences]),
                  [(setting.fact, "by Quiesce" if setting.remedy else "") for setting in found],
                  sorted({(setting.node, setting.flag) for setting in found if setting.node}),
                  next((setting.remedy for setting in found if setting.remedy), ""), advice(found),
                  all(setting.is_note_on_battery for setting in found))


def main(arguments: List[str]) -> Result:
    cluster = read(STATUS, OSDS, HOSTS, FILESYSTEMS, RECORD)
    return maintenance.advised(cluster, decide(cluster, " ".join(arguments)))


if __name__ == "__main__":
    check(main)
