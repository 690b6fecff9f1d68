# Says what a wait for PGs is stuck on: the pools, the OSDs that are down, and the flags that hold a recovery back.
# uses: cluster.py copies.py osd_flags.py plugin.py
import contextlib

import osd_flags
from cluster import OSDS, STATUS, Cluster, read
from copies import BRIEF_PGS, pools_of
from plugin import OK, Failure, Result, listed, verb


def decide(cluster: Cluster, result: Result) -> Result:
    pgs = cluster.answers.get(BRIEF_PGS, {}).get("pg_stats", [])
    pgs = [pg for pg in pgs if not pg["state"].startswith("active+clean") or "inconsistent" in pg["state"]]
    pools = pools_of(cluster, [pg["pgid"] for pg in pgs])
    down = cluster.osds_missing()
    facts = [f"This affects {listed(pools)}."] if pools else []
    facts += [f"{listed(down)} {verb(len(down))} down, but not marked out."] if down else []
    gone = [name for name in cluster.destroyed() if name not in down]
    if gone and any("undersized" in pg["state"] or "remapped" in pg["state"] for pg in pgs):
        facts.append(f"{listed(gone)} {verb(len(gone))} destroyed and out, so a pool may have too few hosts for its copies.")
    # noup holds back only an OSD that is down.
    holding = {f"osd.{osd}" for pg in pgs for osd in pg["acting"]}
    flags = [flag for flag in osd_flags.find(cluster, *osd_flags.CONSEQUENCES)
             if not flag.owner or osd_flags.covered(cluster, flag) & (set(down) if flag.name == "noup" else holding.union(down))]
    facts += [listed(flag.fact() for flag in flags) + "."] if flags else []
    return result._replace(sentence=" ".join([result.sentence, *facts]))


def explained(result: Result) -> Result:
    """The explanation decides nothing, so a query that fails only leaves it out."""
    if result.status != OK:
        with contextlib.suppress(Failure):
            cluster = read(STATUS, OSDS)
            if cluster[STATUS]["mgrmap"]["available"]:
                cluster.load(BRIEF_PGS)
            return decide(cluster, result)
    return result
