# cephadm's maintenance mode. It disables a host's ceph-FSID.target and sets noout on its CRUSH host, and only cephadm ends it.
# uses: cluster.py inventory.py plugin.py
from typing import List, Optional, Sequence

from cluster import STATUS, Cluster
from inventory import same_host
from plugin import CRITICAL, Failure, Result, listed, verb

HEALTH = "health detail"
CODE = "HOST_IN_MAINTENANCE"
ENDING = " is in maintenance"


def hosts(cluster: Cluster) -> List[str]:
    """Returns them as cephadm spells them. Only `health detail` has the names, so it is asked if there are any."""
    if STATUS in cluster.answers and CODE not in cluster[STATUS]["health"]["checks"]:
        return []
    check = cluster.load(HEALTH)["checks"].get(CODE, {"detail": []})
    lines = [each["message"] for each in check["detail"]]
    if not all(line.endswith(ENDING) for line in lines):
        raise Failure(f"Expected 'HOST{ENDING}' in the details of {CODE}, but got: {listed(lines)}.")
    return [line[:-len(ENDING)] for line in lines]


def nodes(cluster: Cluster) -> List[str]:
    """Returns them by their names in the inventory."""
    return [cluster.inventory.name(host) for host in hosts(cluster)]


def advice(names: Sequence[str]) -> str:
    return f"When the work is done, run: ceph orch host maintenance exit {names[0] if len(names) == 1 else 'HOST'}"


def advised(cluster: Cluster, result: Result) -> Result:
    """Tells how the mode ends, if a result is about such a host and has no other remedy."""
    found = None if result.remedy else refusal(cluster, [node for node, _ in result.nodes])
    return result._replace(advice=found.advice) if found else result


def refusal(cluster: Cluster, names: Sequence[str]) -> Optional[Result]:
    own = [host for host in hosts(cluster) if any(same_host(cluster.inventory.name(host), [name]) for name in names)]
    if not own:
        return None
    return Result(CRITICAL, f"{listed(own)} {verb(len(own))} in cephadm's maintenance mode.",
                  [(host, "in maintenance") for host in own], advice=advice(own))
