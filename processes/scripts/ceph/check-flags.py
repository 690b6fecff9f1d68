#!/usr/bin/env python3
# Checks whether somebody has set an OSD flag or taken a file system down.
# uses: cluster.py maintenance.py plugin.py record.py
# Arguments: [--only=noout|cephfs|others]. The first two are OK once that change by Quiesce is undone, whoever undid it.
from typing import Callable, Dict, List, NamedTuple, Sequence, Tuple

import maintenance
import record
from cluster import FILESYSTEMS, HOSTS, OSDS, RECORD, STATUS, Cluster, read
from plugin import CRITICAL, OK, WARNING, Failure, Result, check, listed, verb

OSD_FLAGS = ("noout", "noin", "noup", "nodown")
# What keeps a restart or a reboot from ending.
CONSEQUENCES = {"noup": " Under noup, an OSD that has stopped does not come back.",
                "norecover": " Under norecover, PGs do not get clean after an OSD has stopped."}


class Setting(NamedTuple):
    fact: str
    # The runbook that undoes it, if Quiesce made it.
    remedy: str = ""
    node: str = ""
    flag: str = ""


PARTS: Dict[str, Tuple[Callable[[Setting], bool], str]] = {
    "": (lambda _: True, "No OSD flag is set."),
    "--only=noout": (lambda each: bool(each.remedy and each.flag), "No noout is left from Quiesce."),
    "--only=cephfs": (lambda each: bool(each.remedy and not each.flag), "No file system is left down by Quiesce."),
    "--only=others": (lambda each: not each.remedy, "Nobody else has set an OSD flag.")}


def own_noout(host: str) -> str:
    return f"noout is set on {host}"


def settings(cluster: Cluster) -> List[Setting]:
    before = record.of(cluster)
    flags = {"pause" if flag.startswith("pause") else flag
             for flag in cluster[OSDS]["flags_set"] if flag.startswith(("no", "pause"))}
    found = [Setting(f"{flag} is set", "ceph-restart" if flag == "noout" and before.noout else "", flag=flag)
             for flag in sorted(flags)]
    for group in ("crush_node_flags", "device_class_flags"):
        for name, own in cluster[OSDS][group].items():
            node = cluster.inventory.node(name)
            found += [Setting(f"{flag} is set on {name}", "", node.name if node else "", flag) for flag in own]
    for flag in OSD_FLAGS:
        flagged = [name for name, osd in cluster.osds().items() if flag in osd["state"]]
        for host, osds in cluster.by_node(flagged).items():
            ours = [osd for osd in osds if flag == "noout" and osd in before.hosts.get(host, ())]
            if ours:
                found.append(Setting(own_noout(host), f"ceph-start-host {host}", host, flag))
            found += [Setting(f"{flag} is set on {osd}", "", host, flag) for osd in osds if osd not in ours]
    return found + [Setting(f"CephFS {name} is down", "ceph-restart" if name in before.filesystems else "")
                    for name in cluster.filesystems_down()]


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
    flags = sorted({setting.flag for setting in found})
    return Result(CRITICAL if "pause" in flags else WARNING,
                  listed(setting.fact for setting in found) + "." + "".join(CONSEQUENCES.get(flag, "") for flag in flags),
                  [(setting.fact, "by Quiesce" if setting.remedy else "") for setting in found],
                  sorted({(setting.node, setting.flag) for setting in found if setting.node}),
                  next((setting.remedy for setting in found if setting.remedy), ""), advice(found))


def main(arguments: List[str]) -> Result:
    cluster = read(STATUS, OSDS, HOSTS, FILESYSTEMS, RECORD)
    return maintenance.advised(cluster, decide(cluster, " ".join(arguments)))


if __name__ == "__main__":
    check(main)
