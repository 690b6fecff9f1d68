#!/usr/bin/env python3
# Checks Ceph's health, apart from what the other checks report.
# uses: cluster.py kinds.py maintenance.py plugin.py
import kinds
import maintenance
from cluster import STATUS, Cluster, read
from plugin import OK, WARNING, Result, check

REPORTED_ELSEWHERE = {"MON_DOWN", "MGR_DOWN", "OSD_DOWN", "OSD_HOST_DOWN", "OSD_RACK_DOWN", "OSD_ROOT_DOWN",
                      "PG_AVAILABILITY", "PG_DEGRADED", "OSDMAP_FLAGS", "OSD_FLAGS"}


def decide(cluster: Cluster) -> Result:
    """HEALTH_ERR is a warning too: such a cluster may well serve data, and may have to be shut down. No list can name it."""
    found = sorted(((each["severity"], f"{code} (HEALTH_ERR)" if each["severity"] == "HEALTH_ERR" else code, each["summary"]["message"])
                    for code, each in cluster[STATUS]["health"]["checks"].items()
                    if code not in REPORTED_ELSEWHERE and not each["muted"]),
                   key=lambda problem: (problem[1] in kinds.tolerated(), problem))
    if not found:
        return Result(OK, "Ceph reports no other health problem.")
    severity, _, message = found[0]
    more = f", and {len(found) - 1} more" if len(found) > 1 else ""
    held = maintenance.hosts(cluster)
    return Result(WARNING, f"{severity}: {message}{more}.", [(code, text) for _, code, text in found],
                  advice=maintenance.advice(held) if held else "Read ceph health detail.")


if __name__ == "__main__":
    check(lambda _: decide(read(STATUS)))
