#!/usr/bin/env python3
# Checks that the cluster can spare the host, and warns of daemons that are down, of health problems and of flags.
# uses: cephcli.py check-data.py check-flags.py check-health.py check-ok-to-stop.py check-pgs-back.py check-quorum.py
# uses: cluster.py plugin.py record.py services.py
# Arguments: HOST...
import time
from importlib import import_module
from typing import List, Sequence

import record
import services
from cephcli import polls
from cluster import FILESYSTEMS, HOSTS, MANAGERS, OSDS, RECORD, STATUS, Cluster, read
from plugin import OK, WARNING, Result, check, listed

data, flags, health, ok_to_stop, pgs, quorum = (
    import_module("check-" + name) for name in ("data", "flags", "health", "ok-to-stop", "pgs-back", "quorum"))

SETTLING_SECONDS = 75


def is_settling(cluster: Cluster, now: float) -> bool:
    """Tells whether a monitor or an OSD has just come or gone, and what that causes has not passed yet."""
    age = min(cluster[STATUS]["quorum_age"], now - cluster[STATUS]["osdmap"]["osd_up_since"])
    return age < SETTLING_SECONDS and bool(pgs.by_summary(cluster) or "MON_CLOCK_SKEW" in services.passing(cluster))


def own_work(cluster: Cluster, hosts: Sequence[str]) -> List[str]:
    """Names the objects that an earlier try has caused on these hosts: its noout, and the OSDs that it stopped."""
    before = record.of(cluster)
    osds = [osd for host in hosts for osd in before.hosts.get(host, ()) if cluster.has_noout(osd)]
    return [osd for osd in osds if osd not in before.down] + list(map(flags.own_noout, cluster.by_node(osds)))


def warnings(cluster: Cluster, hosts: Sequence[str]) -> Result:
    """Each warning has objects, so that accepting one does not accept another."""
    found = [quorum.decide(cluster), data.decide(cluster, []), health.decide(cluster), flags.decide(cluster)]
    unrecovered = pgs.by_summary(cluster)
    if unrecovered:
        found.append(unrecovered._replace(objects=[("PGs not recovered", "")]))
    own = own_work(cluster, hosts)
    found = [each._replace(objects=[item for item in each.objects if item[0] not in own]) for each in found]
    found = [each for each in found if each.objects]
    if not found:
        return Result(OK, f"The cluster is healthy, and can spare {listed(hosts)}.")
    advised = next((each for each in found if each.remedy), found[0])
    return Result(WARNING, " ".join(each.sentence for each in found),
                  [item for each in found for item in each.objects], [item for each in found for item in each.nodes],
                  advised.remedy, advised.advice)


def main(hosts: List[str]) -> Result:
    for _ in polls(SETTLING_SECONDS):
        cluster = read(STATUS, HOSTS, OSDS, MANAGERS, FILESYSTEMS, RECORD)
        cluster.require(hosts)
        if not is_settling(cluster, time.time()):
            break
    for ask, _ in ok_to_stop.PARTS.values():
        answer = ask(cluster, hosts)
        if answer.status != OK:
            return answer
    return warnings(cluster, hosts)


if __name__ == "__main__":
    check(main)
