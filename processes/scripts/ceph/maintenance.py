# cephadm's maintenance mode. It disables a host's ceph-FSID.target and sets noout on its CRUSH host, and only cephadm ends it.
# uses: cluster.py inventory.py plugin.py
from typing import List, Optional, Sequence

from cluster import STATUS, Cluster, read
from inventory import same_host
from plugin import CRITICAL, Failure, Result, listed, verb

HEALTH = "health detail"
CODE = "HOST_IN_MAINTENANCE"
ENDING = " is in maintenance"


def hosts(cluster: Cluster) -> List[str]:
    """Returns them as cephadm spells them. Only `health detail` has the names, so it is asked if there are any."""
    if CODE not in cluster[STATUS]["health"]["checks"]:
        return []
    check = (cluster if HEALTH in cluster.answers else read(HEALTH))[HEALTH]["checks"].get(CODE, {"detail": []})
    lines = [each["message"] for each in check["detail"]]
    if not all(line.endswith(ENDING) for line in lines):
        raise Failure(f"Expected 'HOST{ENDING}' in the details of {CODE}, but got: {listed(lines)}.")
    return [line[:-len(ENDING)] for line in lines]


def advice(names: Sequence[str]) -> str:
    return f"When the work is done, run: ceph orch host maintenance exit {names[0] if len(names) == 1 else 'HOST'}"


def refusal(cluster: Cluster, nodes: Sequence[str]) -> Optional[Result]:
    own = [host for host in hosts(cluster) if any(same_host(cluster.inventory.name(host), [node]) for node in nodes)]
    if not own:
        return None
    return Result(CRITICAL, f"{listed(own)} {verb(len(own))} in cephadm's maintenance mode.",
                  [(host, "in maintenance") for host in own], advice=advice(own))
