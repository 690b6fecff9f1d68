# Counts the copies that each PG keeps without some OSDs. `osd ok-to-stop` is not enough: it says nothing of OSDs that
# are down already, it does not know the sites of a stretched pool, and in 20.2.4 it looks only at a PG's last OSD.
# uses: cluster.py kinds.py
from typing import Any, Dict, Iterable, List, NamedTuple, Set

import kinds
from cluster import OSDS, TREE, Cluster, osds_under

BRIEF_PGS, DEGRADED_PGS = "pg dump pgs_brief", "pg ls degraded"
ERASURE_CODED = 3
NO_ITEM = 2147483647
PEERING = {"peering", "activating"}


class Shortage(NamedTuple):
    """The ids of the PGs that would not serve clients, by reason, and of those that would serve without redundancy."""
    copies: List[str]
    sites: List[str]
    unknown: List[str]
    unprotected: List[str]


def is_stretched(pool: Any) -> bool:
    return bool(pool.get("peering_crush_bucket_count"))


def with_pgs(cluster: Cluster) -> Cluster:
    """Adds what count() needs. All details of all PGs would load the manager, and only a degraded PG requires them."""
    if any("degraded" in pg["state"] for pg in cluster.load(BRIEF_PGS).get("pg_stats", [])):
        cluster.load(DEGRADED_PGS)
    return cluster


def reports(cluster: Cluster) -> List[Any]:
    """Returns the latest report on each PG."""
    return list({pg["pgid"]: pg for query in (BRIEF_PGS, DEGRADED_PGS) for pg in cluster.answers.get(query, {}).get("pg_stats", [])}.values())


def pools_of(cluster: Cluster, pgids: Iterable[str]) -> Dict[str, Any]:
    """Returns the pools of these PGs, each under a title such as "pool vms"."""
    numbers = {pgid.partition(".")[0] for pgid in pgids}
    return {f"pool {pool['pool_name']}": pool for pool in cluster[OSDS]["pools"] if str(pool["pool"]) in numbers}


def needed(cluster: Cluster, pool: Any) -> int:
    """Returns how many copies or shards it takes to read an object. A PG needs more to be redundant."""
    if pool["type"] != ERASURE_CODED:
        return 1
    return int(cluster[OSDS]["erasure_code_profiles"].get(pool["erasure_code_profile"], {}).get("k", pool["min_size"]))


def holders(pg: Any) -> Set[int]:
    """Returns the OSDs that have all objects of a PG. An erasure-coded shard is written as 3(1)."""
    state = pg["state"].split("+")
    if "degraded" not in state or "peering" in state:
        return set(pg["acting"])
    names = [str(shard).partition("(")[0] for shard in pg["avail_no_missing"]]
    return {int(name) for name in names if name != "NONE"}


def sites(tree: Any, type_id: int) -> Dict[int, int]:
    """Returns for each OSD the CRUSH bucket of this type that it is in."""
    items = {item["id"]: item for item in tree["nodes"]}
    return {osd: number for number, item in items.items() if item["type_id"] == type_id for osd in osds_under(items, number)}


def can_peer(pool: Any, site_of: Dict[int, int], osds: Set[int]) -> bool:
    """As Ceph's stretch_set_can_peer. The rule holds until the monitors of a whole site are down too."""
    present = {site_of[osd] for osd in osds if osd in site_of}
    return (len(present) >= pool["peering_crush_bucket_count"]
            and pool["peering_crush_bucket_mandatory_member"] in present | {NO_ITEM})


def count(cluster: Cluster, going: Set[int]) -> Shortage:
    """Judges every PG: one that has lost a stopped OSD no longer names it. The OSD map is newer than the PGs' reports."""
    up = {osd["osd"] for osd in cluster[OSDS]["osds"] if osd["up"]}
    pools = {str(pool["pool"]): pool for pool in cluster[OSDS]["pools"]}
    barriers = {pool["peering_crush_bucket_barrier"] for pool in pools.values() if is_stretched(pool)}
    site_of = {barrier: sites(cluster.load(TREE), barrier) for barrier in barriers}
    # OSDs that have just stopped make their PGs peer for a moment.
    working = {"active"} | (PEERING if going - up else set())
    pgs = reports(cluster)
    detailed = {pg["pgid"] for pg in cluster.answers.get(DEGRADED_PGS, cluster[BRIEF_PGS]).get("pg_stats", [])}
    found = Shortage([], [], [], [])
    for pg in pgs:
        state, pool = set(pg["state"].split("+")), pools.get(pg["pgid"].partition(".")[0])
        # A PG that is missing from the later list of degraded ones has recovered in between.
        left = ((holders(pg) if pg["pgid"] in detailed else set(pg["acting"])) & up) - going
        if pool is None or "unknown" in state or (kinds.is_in_transition(state) and not state & working):
            found.unknown.append(pg["pgid"])
        elif len(left) < pool["min_size"]:
            found.copies.append(pg["pgid"])
        elif is_stretched(pool) and not can_peer(pool, site_of[pool["peering_crush_bucket_barrier"]], left):
            found.sites.append(pg["pgid"])
        elif not state & working:
            found.copies.append(pg["pgid"])
        elif len(left) <= needed(cluster, pool) < pool["size"]:
            found.unprotected.append(pg["pgid"])
    reported = {pg["pgid"].partition(".")[0] for pg in pgs}
    found.unknown.extend(f"{number}.*" for number in pools if number not in reported)
    return found
