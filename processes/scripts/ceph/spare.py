# Whether the hosts that remain keep the quorum, the PGs and the services. No consent excuses a refusal.
# uses: cephcli.py cluster.py copies.py filesystems.py kinds.py osd_flags.py plugin.py record.py
from typing import Any, List, Optional, Sequence, Set

import copies
import filesystems
import kinds
import osd_flags
import record
from cephcli import ceph, parsed, send
from cluster import MONITORS, OSDS, STATUS, TREE, Cluster
from plugin import CRITICAL, OK, UNKNOWN, Result, last_line, listed, verb

EAGAIN, EBUSY = 11, 16


def ids(daemons: Set[str], kind: str) -> List[str]:
    return sorted(daemon.partition(".")[2] for daemon in daemons if daemon.startswith(kind + "."))


def refusal(sentence: str, objects: Sequence[str], remedy: str, otherwise: str) -> Result:
    runbook, _, node = remedy.partition(" ")
    advice = f"Start {node} first." if node else "Start what is down first." if runbook else otherwise
    return Result(CRITICAL, sentence, [(name, "") for name in objects], remedy=remedy, advice=advice)


def last_of_site(cluster: Cluster, hosts: Sequence[str]) -> Optional[Result]:
    """In stretch mode, an OSD talks only to the monitors of its own site."""
    mode = cluster[OSDS].get("stretch_mode", {})
    if not mode.get("stretch_mode_enabled"):
        return None
    own, quorum = cluster.daemons_on(hosts), set(cluster.quorum())
    for site in (item for item in cluster.load(TREE)["nodes"] if item["type_id"] == mode["stretch_mode_bucket"] and item["children"]):
        local = {f"mon.{mon['name']}" for mon in cluster.load(MONITORS)["mons"]
                 if f"{site['type']}={site['name']}" in mon["crush_location"].strip("{}").split(",")}
        is_given_up = mode["degraded_stretch_mode"] and not local & quorum
        if local & own and not (local & quorum) - own and not is_given_up:
            return refusal(f"Without {listed(hosts)}, the OSDs of the site {site['name']} have no monitor.", sorted(local),
                           record.remedy(cluster, sorted(local - quorum), hosts), "Keep one monitor of each site running.")
    return None


def monitors(cluster: Cluster, hosts: Sequence[str]) -> Result:
    """Counts by itself: `mon ok-to-stop` has no JSON, and approves a name that it does not know."""
    total = cluster[STATUS]["monmap"]["num_mons"]
    own = cluster.daemons_on(hosts)
    left, needed = len(set(cluster.quorum()) - own), total // 2 + 1
    if not set(cluster.quorum()) <= set(cluster.placement()):
        return Result(UNKNOWN, "Ceph does not know the host of each monitor.")
    if left >= needed:
        return last_of_site(cluster, hosts) or Result(OK, f"Without {listed(hosts)}, {left} of {total} monitors keep quorum.")
    return refusal(f"Without {listed(hosts)}, only {left} of {total} monitors {verb(left)} left. "
                   f"Quorum needs {needed}.", sorted(own.intersection(cluster.quorum())),
                   record.remedy(cluster, cluster.monitors_down(), hosts), "Add a monitor, or shut the cluster down.")


def way_out(cluster: Cluster, hosts: Sequence[str], pgids: Sequence[str]) -> str:
    rigid = [title for title, pool in copies.pools_of(cluster, pgids).items() if pool["min_size"] >= pool["size"]]
    if rigid:
        return (f"In {listed(rigid)}, min_size equals size, so no OSD can stop. "
                "Raise size, lower min_size for the maintenance, or shut the whole cluster down.")
    own, affected = set(map(int, ids(cluster.daemons_on(hosts), "osd"))), set(pgids)
    if any(pg["pgid"] in affected and "clean" in pg["state"] and len(own.intersection(pg["acting"])) > 1
           for pg in cluster.load(copies.BRIEF_PGS).get("pg_stats", [])):
        return "Several copies would stop together. Stop fewer hosts at a time, or check the failure domain of the CRUSH rule."
    down = cluster.osds_missing()
    return f"Repair or mark out {listed(down)}, and wait for the recovery." if down else "Wait for the recovery."


def are_catching_up(cluster: Cluster, hosts: Sequence[str], pgs: Sequence[Any]) -> bool:
    """Tells whether the PGs are on their way to enough copies on other hosts. `up` names the OSDs that a PG is to have."""
    others = set(map(int, ids(set(cluster.osds()) - set(cluster.osds_down()) - cluster.daemons_on(hosts), "osd")))
    min_sizes = {str(pool["pool"]): pool["min_size"] for pool in cluster[OSDS]["pools"]}
    return all(len(others.intersection(pg["up"])) >= min_sizes.get(pg["pgid"].partition(".")[0], 0)
               and kinds.STUCK.isdisjoint(pg["state"].split("+")) for pg in pgs)


def inactive(cluster: Cluster, hosts: Sequence[str], pgids: Sequence[str], otherwise: str = "") -> Result:
    """Names the hosts' OSDs that hold these PGs. A PG no longer lists one that has stopped."""
    affected = set(pgids)
    pgs = [pg for pg in cluster.load(copies.BRIEF_PGS).get("pg_stats", []) if pg["pgid"] in affected]
    holding, down = {f"osd.{osd}" for pg in pgs for osd in pg["acting"]}, set(cluster.osds_missing())
    names = [name for name in (f"osd.{each}" for each in ids(cluster.daemons_on(hosts), "osd")) if name in holding or name in down]
    pools = copies.pools_of(cluster, pgids)
    count = f"{len(pgids)} of {cluster[STATUS]['pgmap']['num_pgs']} PGs"
    sentence = f"Without {listed(names)}, {count} would be inactive" if names else f"{count} {verb(len(pgids))} inactive"
    found = refusal(f"{sentence}, in {listed(pools)}.", names or list(pools),
                    record.remedy(cluster, cluster.osds_missing(), hosts), otherwise or way_out(cluster, hosts, pgids))
    return found._replace(may_pass=not otherwise and are_catching_up(cluster, hosts, pgs))


def in_transition(cluster: Cluster, pgids: Sequence[str]) -> Result:
    return Result(CRITICAL, f"{len(pgids)} {verb(len(pgids), 'PG is', 'PGs are')} peering or merging, in {listed(copies.pools_of(cluster, pgids))}.",
                  [(kinds.PEERING, "")], advice="Try again in a minute. If it stays so, read ceph pg dump_stuck inactive.", may_pass=True)


def unreported(cluster: Cluster, pgids: Sequence[str]) -> Result:
    pools = copies.pools_of(cluster, pgids)
    return Result(UNKNOWN, f"The manager does not know the state of some PGs in {listed(pools) or 'the cluster'}.",
                  [(title, "") for title in pools],
                  advice="Try again in a minute. If it stays so, check that the pool's CRUSH rule matches OSDs that are up.", may_pass=True)


def nodown(cluster: Cluster, hosts: Sequence[str]) -> Optional[Result]:
    """Clients keep sending to an OSD that the map has as up, and it still counts as a copy."""
    own = cluster.daemons_on(hosts)
    harm = f"clients would hang on the stopped OSDs of {listed(hosts)}"
    found = osd_flags.covering(cluster, "nodown", own)
    if not found:
        hidden = osd_flags.hidden_by_nodown(cluster)
        harm = f"Ceph still counts on {listed(hidden)}, which did not answer"
        found = osd_flags.covering(cluster, "nodown", set(hidden))
    facts = [flag.fact() for flag in found]
    return refusal(f"{listed(facts)}, so {harm}.", facts, "", f"If nobody needs the flag, run: {found[0].unset()}") if found else None


def counted(cluster: Cluster, hosts: Sequence[str]) -> Result:
    """Judges by our own count. The cluster has the answers that copies.with_pgs() adds."""
    own = ids(cluster.daemons_on(hosts), "osd")
    short = copies.count(cluster, set(map(int, own)))
    if short.copies:
        return inactive(cluster, hosts, short.copies)
    if short.sites:
        return inactive(cluster, hosts, short.sites,
                        "A stretched pool needs a copy in each site. Stop fewer hosts of this site at a time.")
    if short.unknown:
        reported = {pg["pgid"] for pg in copies.reports(cluster) if "unknown" not in pg["state"]}
        return (in_transition if reported.issuperset(short.unknown) else unreported)(cluster, short.unknown)
    return Result(OK, f"All PGs stay active without {listed('osd.' + each for each in own)}.")


def osds(cluster: Cluster, hosts: Sequence[str], report: Any) -> Optional[Result]:
    """Returns the objection in the report of `osd ok-to-stop`."""
    if report["ok_to_stop"] is True:
        return None
    bad = sorted({*report.get("bad_already_inactive", ()), *report.get("bad_become_inactive", ())})
    if not bad:
        return unreported(cluster, report.get("unknown_pgs", ()))
    # This list is newer than the report, so a PG that was merging may be active again, or gone.
    states = {pg["pgid"]: set(pg["state"].split("+")) for pg in cluster.load(copies.BRIEF_PGS).get("pg_stats", [])}
    brief = {pgid for pgid in report.get("bad_already_inactive", ())
             if pgid not in states or "active" in states[pgid] or kinds.is_in_transition(states[pgid])}
    lasting = [pgid for pgid in bad if pgid not in brief]
    return inactive(cluster, hosts, lasting) if lasting else in_transition(cluster, bad)


def standbys(cluster: Cluster, hosts: Sequence[str], mds_refusal: str) -> Result:
    own = cluster.daemons_on(hosts)
    if not cluster.managers():
        return refusal("No manager runs.", ["manager"], "", "Start a manager on another host.")
    spellings = {host for name in hosts for host in (*cluster.spellings(name), cluster.inventory.name(name))}
    nfs = cluster.nfs_gateways()
    gateways = cluster.gateways() + [(kind, host) for kind, host, runs in nfs if runs]
    last = sorted({kind for kind, host in gateways if host in spellings}
                  - {kind for kind, host in gateways if host not in spellings})
    if own.issuperset(cluster.managers()):
        last.append("manager")
    if last:
        found = refusal(f"{listed(hosts)} {verb(len(hosts), 'runs', 'run')} the last {listed(last)}.", last, "",
                        "Start a manager on another host." if "manager" in last
                        else "Start another one elsewhere, or stop this one yourself if nobody needs it.")
        # cephadm looks at a host only every ten minutes, so the gateway of one that has rebooted may run already.
        return found._replace(may_pass={kind for kind, host, _ in nfs if host not in spellings}.issuperset(last))
    if mds_refusal:
        broken = [f"CephFS {name}" for name, filesystem in cluster.filesystems().items()
                  if list(cluster.ranks(name).values()).count("up:active") < len(filesystem["in"])]
        return Result(CRITICAL, f"CephFS cannot spare the MDS of {listed(hosts)}.", [("MDS", mds_refusal)],
                      advice=f"Bring {listed(broken)} back first." if broken else "Start a standby MDS on another host.")
    return filesystems.refusal(cluster, hosts) or Result(OK, f"No last manager, MDS or gateway runs on {listed(hosts)}.")


def ask_osds(cluster: Cluster, hosts: Sequence[str]) -> Result:
    homeless = sorted(set(cluster.osds()) - set(cluster.osds_down()) - set(cluster.placement()))
    if homeless:
        return Result(UNKNOWN, f"Ceph does not know the host of {listed(homeless)}.")
    own = ids(cluster.daemons_on(hosts), "osd")
    if not own:
        return Result(OK, f"There is no OSD on {listed(hosts)}.")
    if not cluster[STATUS]["mgrmap"]["available"]:
        return Result(UNKNOWN, "No manager is active, so Ceph cannot tell whether OSDs may stop.")
    running = [each for each in own if cluster.all_osds().get(f"osd.{each}", {}).get("up")]
    # All in one question: each alone may be fine when together they are not.
    question = ceph("osd", "ok-to-stop", *running)
    objection = osds(cluster, hosts, parsed(question, send(question)[0], (0, EAGAIN, EBUSY))) if running else None
    return objection or nodown(cluster, hosts) or counted(copies.with_pgs(cluster), hosts)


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
