# What a reboot disturbs for a while, besides monitors, OSDs and PGs. Only what was there before is waited for.
# uses: cluster.py kinds.py plugin.py
import json
from collections import Counter
from typing import Dict, List, Sequence

import kinds
from cluster import STATUS, Cluster
from plugin import CRITICAL, OK, Result, listed

PASSING = kinds.passing()
KINDS = {"mgr": "manager", "mds": "MDS"}


def running(cluster: Cluster, hosts: Sequence[str]) -> Dict[str, int]:
    """Counts the managers, MDS and gateways on these hosts."""
    spellings = {host for name in hosts for host in cluster.spellings(name)}
    own = [KINDS.get(daemon.partition(".")[0]) for daemon in cluster.daemons_on(hosts)]
    return Counter(filter(None, own + [kind for kind, host in cluster.gateways() if host in spellings]))


def passing(cluster: Cluster) -> List[str]:
    checks = cluster[STATUS]["health"]["checks"]
    return sorted(code for code in PASSING.intersection(checks) if not checks[code]["muted"])


def describe(cluster: Cluster, hosts: Sequence[str]) -> str:
    return json.dumps({"running": running(cluster, hosts), "health": passing(cluster)}, sort_keys=True)


def compare(cluster: Cluster, hosts: Sequence[str], description: str) -> Result:
    """`description` is what describe() returned before the reboot."""
    before, now = json.loads(description), running(cluster, hosts)
    missing = [(kind, f"{now[kind]} of {count} running") for kind, count in before["running"].items()
               if now[kind] < count]
    if missing:
        return Result(CRITICAL, f"Not back yet on {listed(hosts)}: {listed(kind for kind, _ in missing)}.", missing)
    new = [(code, cluster[STATUS]["health"]["checks"][code]["summary"]["message"])
           for code in passing(cluster) if code not in before["health"]]
    if new:
        return Result(CRITICAL, f"Ceph still reports {listed(code for code, _ in new)}.", new)
    return Result(OK, "The cluster is as before.")
