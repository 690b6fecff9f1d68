"""ceph and rbd, version 16.2.15, as recorded (reference ceph.md, outputs/ceph).

A question to the monitors waits until enough of them agree, and one to the manager until one is active. Only the first has a time-out.
Not recorded, but as Ceph's sources have it: `config-key`, `mgr dump`, `pg dump`, `ok-to-stop` while a group is unknown,
stretched pools, and the health check of cephadm's maintenance mode.
"""
import sys
import time

import ceph_clients
import ceph_cluster
import ceph_fs
import node_state
import plain_json
from ceph_cluster import Ceph
from exits import Refused, fail
from plain_json import compact

FLAGS = {"pause": "pauserd,pausewr", "noup": "", "nodown": "", "noout": "", "noin": "", "nobackfill": "", "norebalance": "", "norecover": "", "noscrub": "", "nodeep-scrub": ""}
ALWAYS_SET = "sortbitwise,recovery_deletes,purged_snapdirs,pglog_hardlimit"
HOST_FLAGS = "{NOUP,NODOWN,NOIN,NOOUT}"
CODES = {2: "ENOENT", 11: "EAGAIN", 16: "EBUSY", 22: "EINVAL"}
DATACENTER, NO_ITEM = 8, 2147483647
BYTES = 53687091200
USED = 1523339264
WEIGHT = 0.009796142578125
VERSION = {"version": "16.2.15", "release": "pacific", "release_type": "stable"}
NO_KEY = (
    "auth: unable to find a keyring on /etc/ceph/ceph.client.admin.keyring,/etc/ceph/ceph.keyring,/etc/ceph/keyring,/etc/ceph/keyring.bin,: (2) No such file or directory\n"
    "[errno 2] RADOS object not found (error connecting to the cluster)\n")


def pretty(value):
    return plain_json.dumps(value, 4)


def span(seconds):
    seconds = int(seconds)
    if seconds < 120:
        return "%ds" % seconds
    return "%dm" % (seconds // 60) if seconds < 7200 else "%dh" % (seconds // 3600)


def set_flags(now):
    """Returns the flags that an operator has set, in Ceph's order."""
    return [FLAGS[name] or name for name in FLAGS if name in now.saved["flags"]]


def osds_by_host():
    return {host: [number for number, each in ceph_cluster.osds().items() if each == host] for host in ceph_cluster.hosts("osd")}


def osds_down(now):
    """Returns the OSDs that are down but not marked out."""
    return [number for number in ceph_cluster.osds() if not now.osd(number)["up"] and now.osd(number)["in"]]


def hosts_down(now):
    missed = osds_down(now)
    return {host: numbers for host, numbers in osds_by_host().items() if all(number in missed for number in numbers)}


def copies(groups):
    """Returns (objects that lack a copy, all copies)."""
    missing = sum(ceph_cluster.Ceph.objects(name) * (3 - len(has)) for name, (state, has) in groups.items() if "degraded" in state)
    return missing, 3 * sum(node_state.cluster()["objects"].values())


def checks(now):
    """Returns each health check with its text, a number and its details. Like Ceph, sorts them by name."""
    found = {}
    agreed, mons = now.quorum(), ceph_cluster.hosts("mon")
    missing = [name for name in mons if name not in agreed]
    if missing:
        found["MON_DOWN"] = monitors_down_check(mons, agreed, missing)
    if now.saved["manager"]["active"] is None:
        found["MGR_DOWN"] = ("no active mgr", 0, [])
    if now.saved["flags"]:
        found["OSDMAP_FLAGS"] = (",".join(set_flags(now)) + " flag(s) set", len(ceph_cluster.osds()), [])
    lost = osds_down(now)
    if lost:
        found["OSD_DOWN"] = ("%d osds down" % len(lost), len(lost), ["osd.%d (root=default,host=%s) is down" % (number, ceph_cluster.osds()[number]) for number in lost])
    whole = hosts_down(now)
    if whole:
        count = sum(len(numbers) for numbers in whole.values())
        details = ["host %s (root=default) (%d osds) is down" % (host, len(numbers)) for host, numbers in whole.items()]
        found["OSD_HOST_DOWN"] = ("%d host%s (%d osds) down" % (len(whole), "" if len(whole) == 1 else "s", count), count, details)
    flagged = {"osd." + number: each["flags"] for number, each in now.saved["osds"].items() if each.get("flags")}
    flagged.update({"host " + host: flags for host, flags in now.saved["hostFlags"].items() if flags})
    if flagged:
        text = "%d OSDs or CRUSH {nodes, device-classes} have %s flags set" % (len(flagged), HOST_FLAGS)
        found["OSD_FLAGS"] = (text, len(flagged), ["%s has flags %s" % (name, ",".join(flags)) for name, flags in flagged.items()])
    held = now.with_fault("maintenance-mode")
    if held:
        text = "%d %s in maintenance mode" % (len(held), "host is" if len(held) == 1 else "hosts are")
        found["HOST_IN_MAINTENANCE"] = (text, 1, [node_state.host_name(host) + " is in maintenance" for host in held])
    found.update(group_checks(now.groups()), **ceph_fs.checks(now))
    return dict(sorted(found.items()))


def monitors_down_check(mons, agreed, missing):
    details = []
    for name in missing:
        address = node_state.definition(name)["address"]
        details.append("mon.%s (rank %d) addr [v2:%s:3300/0,v1:%s:6789/0] is down (out of quorum)" % (name, mons.index(name), address, address))
    return ("%d/%d mons down, quorum %s" % (len(missing), len(mons), ",".join(agreed)), len(missing), details)


def group_checks(groups):
    found = {}
    inactive = {name: state for name, (state, _) in groups.items() if "active+" not in state and state != "unknown"}
    if inactive:
        peering = sum("peering" in state for state in inactive.values())
        text = "Reduced data availability: %d pgs inactive" % len(inactive) + (", %d pgs peering" % peering if peering else "")
        found["PG_AVAILABILITY"] = (text, len(inactive), ["pg %s is stuck inactive, current state %s" % each for each in inactive.items()])
    degraded = {name: each for name, each in groups.items() if "degraded" in each[0]}
    if degraded:
        missing, every = copies(groups)
        text = "Degraded data redundancy: %d/%d objects degraded (%.3f%%), %d pgs degraded" % (missing, every, 100.0 * missing / every, len(degraded))
        details = ["pg %s is %s, acting [%s]" % (name, state, ",".join(map(str, has))) for name, (state, has) in degraded.items()]
        found["PG_DEGRADED"] = (text, len(degraded), details)
    return found


# Queries to the monitors


def severity(names):
    return "HEALTH_ERR" if "MDS_ALL_DOWN" in names else "HEALTH_WARN" if names else "HEALTH_OK"


def health(now, words):
    found = checks(now)
    said = (severity(found) + " " + "; ".join(text for text, _, _ in found.values())).strip()
    if words == ["detail"]:
        for name, (text, _, details) in found.items():
            said += "\n[%s] %s: %s" % ("ERR" if severity([name]) == "HEALTH_ERR" else "WRN", name, text) + "".join("\n    " + each for each in details)
    shown = health_json(found)
    for name, (_, _, details) in found.items() if words == ["detail"] else ():
        shown["checks"][name]["detail"] = [{"message": each} for each in details]
    return said, shown


def health_json(found):
    shown = {name: {"severity": severity([name]), "summary": {"message": text, "count": count}, "muted": False} for name, (text, count, _) in found.items()}
    return {"status": severity(found), "checks": shown, "mutes": []}


def monmap():
    mons = []
    for rank, name in enumerate(ceph_cluster.hosts("mon")):
        address = node_state.definition(name)["address"]
        mons.append({"rank": rank, "name": name, "addr": address + ":6789/0", "public_addr": address + ":6789/0", "priority": 0, "weight": 0, "crush_location": "{}"})
    return {"epoch": 1, "fsid": node_state.cluster()["fsid"], "min_mon_release": 16, "min_mon_release_name": "pacific", "mons": mons}


def quorum(now):
    names = now.quorum()
    ranks = [ceph_cluster.hosts("mon").index(name) for name in names]
    return {"election_epoch": 12, "quorum": ranks, "quorum_names": names}, int(now.at - now.agreed_since())


def quorum_status(now, words):
    found, age = quorum(now)
    found.update({"quorum_leader_name": found["quorum_names"][0], "quorum_age": age, "monmap": monmap()})
    return compact(found), found


def osd_counts(now):
    every = now.saved["osds"].values()
    up, inside = sum(each["up"] for each in every), sum(each["in"] for each in every)
    return {"epoch": now.saved["epoch"], "num_osds": len(every), "num_up_osds": up, "osd_up_since": int(max(each["since"] for each in every)), "num_in_osds": inside,
            "osd_in_since": int(min(each["since"] for each in every)), "num_remapped_pgs": 0}


def osd_text(now):
    found = osd_counts(now)
    since = (span(now.at - found["osd_up_since"]), span(now.at - found["osd_in_since"]))
    return "%d osds: %d up (since %s), %d in (since %s)" % (found["num_osds"], found["num_up_osds"], since[0], found["num_in_osds"], since[1])


def osd_stat(now, words):
    flags = "\nflags " + ",".join(set_flags(now)) if now.saved["flags"] else ""
    return osd_text(now) + "; epoch: e%d" % now.saved["epoch"] + flags, osd_counts(now)


def by_state(groups):
    counts = {}
    for state, _ in groups.values():
        counts[state] = counts.get(state, 0) + 1
    return counts


def status(now, words):
    found, age = quorum(now)
    groups, problems = now.groups(), checks(now)
    manager = now.saved["manager"]
    standbys = [name for name in now.managers() if name != manager["active"]]
    pgmap = {"pgs_by_state": [{"state_name": state, "count": count} for state, count in by_state(groups).items()], "num_pgs": len(groups), "num_pools": 2, "num_objects": 8}
    found = {
        "fsid": node_state.cluster()["fsid"], "health": health_json(problems), **found, "quorum_age": age,
        "monmap": {"epoch": 1, "min_mon_release_name": "pacific", "num_mons": len(ceph_cluster.hosts("mon"))}, "osdmap": osd_counts(now), "pgmap": pgmap,
        "fsmap": ceph_fs.summary(now), "mgrmap": {"available": manager["active"] is not None, "num_standbys": len(standbys), "modules": ["iostat", "nfs", "restful"], "services": {}},
        "servicemap": {"epoch": 1, "services": ceph_clients.services(now)}, "progress_events": {},
    }
    said = found["health"]["status"] + "".join("\n            " + text for text, _, _ in problems.values())
    since = span(now.at - manager["since"])
    active = "%s(active, since %s)" % (manager["active"], since) + (", standbys: " + ", ".join(standbys) if standbys else "")
    lines = [
        "  cluster:", "    id:     " + found["fsid"], "    health: " + said, " ", "  services:",
        "    mon: %d daemons, quorum %s (age %s)" % (found["monmap"]["num_mons"], ",".join(found["quorum_names"]), span(age)),
        "    mgr: " + (active if manager["active"] else "no daemons active (since %s)" % since), "    osd: " + osd_text(now), " ", "  data:",
        "    pools:   2 pools, %d pgs" % len(groups), "    objects: 8 objects, 2.0 MiB", "    usage:   1.4 GiB used, 49 GiB / 50 GiB avail",
        "    pgs:     " + "\n             ".join("%d %s" % (count, state) for state, count in by_state(groups).items()), " "]
    return "\n".join(lines), found


def osd_entry(now, number):
    osd = now.osd(number)
    state = ["exists"] + ["up"] * osd["up"] + ["autoout"] * (not osd["in"] and not osd.get("outByHand")) + osd.get("flags", [])
    return {"osd": number, "up": int(osd["up"]), "in": int(osd["in"]), "weight": int(osd["in"]), "up_from": now.up_from(number),
            "up_thru": now.saved["epoch"], "down_at": 0 if osd["up"] else now.saved["epoch"], "state": sorted(state)}


def peering(now):
    sites = 2 if now.with_fault("second-site") else 0
    return {"peering_crush_bucket_count": sites, "peering_crush_bucket_target": sites, "peering_crush_bucket_barrier": DATACENTER if sites else 0,
            "peering_crush_bucket_mandatory_member": NO_ITEM}


def osd_dump(now, words):
    by_operator = ",".join(set_flags(now))
    flags = (by_operator + "," if by_operator else "") + ALWAYS_SET
    osds = [osd_entry(now, number) for number in ceph_cluster.osds()]
    used = {name: {"rbd" if any(image.startswith(name + "/") for image in node_state.cluster()["images"]) else "mgr_devicehealth": {}} for name in node_state.cluster()["pools"].values()}
    pools = [{"pool": int(number), "pool_name": name, "type": 1, "size": 3, "min_size": ceph_cluster.MIN_SIZE, **peering(now), "cache_mode": "none", "application_metadata": used[name]} for number, name in node_state.cluster()["pools"].items()]
    found = {"epoch": now.saved["epoch"], "fsid": node_state.cluster()["fsid"], "flags": flags, "flags_set": sorted(flags.split(",")), "pools": pools, "osds": osds,
             "crush_node_flags": {host: each for host, each in now.saved["hostFlags"].items() if each}, "device_class_flags": {}, "require_osd_release": VERSION["release"]}
    lines = ["epoch %d" % found["epoch"], "fsid " + found["fsid"], "flags " + flags]
    return "\n".join(lines + ["osd.%d %s %s" % (each["osd"], "up" if each["up"] else "down", "in" if each["in"] else "out") for each in osds]), found


def osd_tree(now, words):
    hosts = osds_by_host()
    ids = {host: -3 - 2 * place for place, host in enumerate(hosts)}
    rows = [("ID", "CLASS", "WEIGHT ", "TYPE NAME", "STATUS", "REWEIGHT", "PRI-AFF"), ("-1", "", "%.5f" % (WEIGHT * len(ceph_cluster.osds())), "root default", "", "", "")]
    nodes = [{"id": -1, "name": "default", "type": "root", "type_id": 11, "children": sorted(ids.values())}]
    for host, numbers in hosts.items():
        rows.append((str(ids[host]), "", "%.5f" % (WEIGHT * len(numbers)), "    host " + host, "", "", ""))
        nodes.append({"id": ids[host], "name": host, "type": "host", "type_id": 1, "pool_weights": {}, "children": sorted(numbers, reverse=True)})
        for number in numbers:
            state, weight = "up" if now.osd(number)["up"] else "down", int(now.osd(number)["in"])
            rows.append((str(number), "hdd", "%.5f" % WEIGHT, "        osd.%d" % number, state, "1.00000" if weight else "0", "1.00000"))
            nodes.append({"id": number, "device_class": "hdd", "name": "osd.%d" % number, "type": "osd", "type_id": 0, "crush_weight": WEIGHT, "depth": 2,
                          "pool_weights": {}, "exists": 1, "status": state, "reweight": weight, "primary_affinity": 1})
    second = now.with_fault("second-site")
    if second:
        nodes[0]["children"] = [-22, -21]
        nodes[1:1] = [{"id": number, "name": name, "type": "datacenter", "type_id": DATACENTER, "pool_weights": {}, "children": sorted(ids[host] for host in hosts if (host in second) == is_second)}
                      for number, name, is_second in ((-21, "site1", False), (-22, "site2", True))]
    width = max(len(row[3]) for row in rows)
    return "\n".join("%2s  %5s  %s  %s  %6s  %8s  %7s" % (*row[:3], row[3].ljust(width), *row[4:]) for row in rows), {"nodes": nodes, "stray": []}


def osd_ls_tree(now, words):
    if words[0] != "default" and words[0] not in ceph_cluster.hosts("osd"):
        raise Refused(2, '"%s" does not exist' % words[0])
    found = [number for number, host in ceph_cluster.osds().items() if words[0] in ("default", host)]
    return "\n".join(map(str, found)), found


def osd_ls(now, words):
    return "\n".join(map(str, ceph_cluster.osds())), list(ceph_cluster.osds())


def pool_ls(now, words):
    names = list(node_state.cluster()["pools"].values())
    return "\n".join(names), names


def pg_map(now, words):
    _, has = now.group(words[0])
    found = {"epoch": now.saved["epoch"], "raw_pgid": words[0], "pgid": words[0], "up": has, "acting": has}
    return "osdmap e%d pg %s (%s) -> up %s acting %s" % (found["epoch"], words[0], words[0], compact(has), compact(has)), found


def mon_stat(now, words):
    names = now.quorum()
    mons = [{"rank": ceph_cluster.hosts("mon").index(name), "name": name} for name in names]
    found = {"epoch": 1, "min_mon_release_name": "pacific", "num_mons": len(ceph_cluster.hosts("mon")), "leader": names[0], "quorum": mons}
    return compact(found), found


def mgr_stat(now, words):
    active = now.saved["manager"]["active"]
    found = {"epoch": 6, "available": active is not None, "active_name": active or "", "num_standby": len([name for name in now.managers() if name != active])}
    return pretty(found), found


def mgr_dump(now, words):
    active = now.saved["manager"]["active"]
    found = {"epoch": 6, "active_name": active or "", "available": active is not None, "standbys": [{"name": name} for name in now.managers() if name != active]}
    return pretty(found), found


def node_ls(now, words):
    """Lists daemons by the full name of their host, where CRUSH has the short one."""
    found = {"mon": {host: [host] for host in ceph_cluster.hosts("mon")}, "osd": osds_by_host()}
    for name, (host, _) in ceph_fs.daemons(now).items():
        found.setdefault("mds", {}).setdefault(host, []).append(name)
    found["mgr"] = {host: [host] for host in now.managers()}
    found = {kind: {node_state.host_name(host): names for host, names in each.items()} for kind, each in found.items()}
    return pretty(found), found


def key_dump(now, words):
    found = {key: value for key, value in sorted(now.saved["keys"].items()) if key.startswith("".join(words))}
    return pretty(found), found


def key_get(now, words):
    if words[0] not in now.saved["keys"]:
        raise Refused(2, "error obtaining '%s': (2) No such file or directory" % words[0])
    return now.saved["keys"][words[0]], now.saved["keys"][words[0]]


def mon_ok_to_stop(now, words):
    left = [name for name in now.quorum() if name not in words]
    if 2 * len(left) <= len(ceph_cluster.hosts("mon")):
        raise Refused(16, "not enough monitors would be available (%s) after stopping mons [%s]" % (",".join(left), ",".join(words)))
    sys.stderr.write("quorum should be preserved (%s) after stopping [%s]\n" % (",".join(left), ",".join(words)))
    return "", None


# Changes


def flag(wanted):
    def change(now, words):
        if len(words) != 1 or words[0] not in FLAGS:
            raise Refused(22, "invalid command")
        have = words[0] in now.saved["flags"]
        if wanted != have:
            (now.saved["flags"].append if wanted else now.saved["flags"].remove)(words[0])
            now.saved["epoch"] += 1
            node_state.effect("flag set" if wanted else "flag unset", words[0])
        sys.stderr.write("%s is %s\n" % (FLAGS[words[0]] or words[0], "set" if wanted else "unset"))
        return "", None

    return change


def osd_number(word):
    """Returns the number of the OSD that `3` or `osd.3` names, or None."""
    return next((number for number in ceph_cluster.osds() if word in (str(number), "osd.%d" % number)), None)


def group_flag(wanted):
    """An unknown name fails the command only if no name is known, and an unknown OSD never does."""
    def change(now, words):
        names, unknown = words[0].split(","), []
        if len(words) < 2 or not set(names) <= {"noup", "nodown", "noin", "noout"}:
            raise Refused(22, "unrecognized flag '%s', must be one of {noup,nodown,noin,noout}" % words[0])
        for word in words[1:]:
            if osd_number(word) is not None:
                have = now.osd(osd_number(word)).setdefault("flags", [])
            elif word in ceph_cluster.hosts("osd"):
                have = now.saved["hostFlags"].setdefault(word, [])
            elif word.removeprefix("osd.").isdigit():
                sys.stderr.write("osd.%s does not exist. \n" % word.removeprefix("osd."))
                continue
            else:
                unknown.append('unable to parse osd id or crush node or device class: "%s". ' % word)
                continue
            for name in [name for name in names if wanted != (name in have)]:
                (have.append if wanted else have.remove)(name)
                now.saved["epoch"] += 1
                node_state.effect("host flag set" if wanted else "host flag unset", "%s %s" % (name, word))
        if len(unknown) == len(words) - 1:
            raise Refused(22, "".join(unknown))
        sys.stderr.write("".join(unknown) + "\n" * bool(unknown))
        return "", None

    return change


def mark(wanted):
    def change(now, words):
        for number in [osd_number(word) for word in words if osd_number(word) is not None]:
            sys.stderr.write("marked %s osd.%d. \n" % ("in" if wanted else "out", number))
            now.change_osd(number, {"in": wanted, "outByHand": not wanted, "outSince": now.osd(number).get("outSince", now.at) if not now.osd(number)["in"] else now.at})
        return "", None

    return change


def key_set(now, words):
    now.saved["keys"][words[0]] = "".join(words[1:2])
    sys.stderr.write("set %s\n" % words[0])
    return "", None


def key_rm(now, words):
    sys.stderr.write("no such key '%s'\n" % words[0] if now.saved["keys"].pop(words[0], None) is None else "key deleted\n")
    return "", None


def mgr_fail(now, words):
    known = now.saved["manager"]
    name = words[0] if words else known["active"]
    if name not in now.managers():
        sys.stderr.write("Daemon not found '%s', already failed?\n" % name)
    elif name == known["active"]:
        now.keep_last_report()
        known.update({"active": None, "since": now.at, "failed": name})
        node_state.effect("manager failed", name)
    return "", None


# Queries to the manager


def pg_stat(now, words):
    groups = now.groups()
    counts = by_state(groups)
    ready = "unknown" not in counts
    if not ready:
        sys.stderr.write("Warning: due to ceph-mgr restart, some PG states may not be up to date\n\n")
    known = set(counts) != {"unknown"}
    said = "%d pgs: %s; " % (len(groups), ", ".join("%d %s" % (count, state) for state, count in counts.items()))
    said += "1.3 MiB data, 1.4 GiB used, 49 GiB / 50 GiB avail" if known else "0 B data, 0 B used, 0 B / 0 B avail"
    missing, every = copies(groups)
    if missing:
        said += "; %d/%d objects degraded (%.3f%%)" % (missing, every, 100.0 * missing / every)
    summary = {"num_pg_by_state": [{"name": state, "num": count} for state, count in counts.items()], "num_pgs": len(groups), "num_bytes": 237653 if known else 0,
               "total_bytes": BYTES if known else 0, "total_avail_bytes": BYTES - USED if known else 0, "total_used_bytes": USED if known else 0, "total_used_raw_bytes": USED if known else 0}
    return said, '{"pg_ready":%s,"pg_summary":%s\n}' % (compact(ready), compact(summary))


def pg_dump(now, words, says_dumped=True):
    if words not in (["pgs"], ["pgs_brief"]):
        raise Refused(22, "invalid command")
    stats = []
    for name, (state, has) in now.groups().items():
        is_fresh = state.startswith("active") and all(map(now.osd_answers, has))
        epoch = 0 if state == "unknown" else now.saved["epoch"] if is_fresh else max(map(now.up_from, has), default=1) - 1
        brief = {"pgid": name, "state": state, "up": has, "acting": has}
        stats.append(brief if words == ["pgs_brief"] else {**brief, "reported_epoch": epoch, "avail_no_missing": [str(number) for number in has if "undersized" in state]})
    if says_dumped:
        sys.stderr.write("dumped %s\n" % words[0])
    found = {"pg_ready": all(each["state"] != "unknown" for each in stats), "pg_stats": stats}
    return "\n".join("%(pgid)s %(state)s" % each for each in stats), found


def pg_ls(now, words):
    """Lists the PGs that have one of these states. Without any, Ceph leaves out the list."""
    _, found = pg_dump(now, ["pgs"], says_dumped=False)
    stats = [each for each in found.pop("pg_stats") if not words or set(words) & set(each["state"].split("+"))]
    return "\n".join("%(pgid)s %(state)s" % each for each in stats), {**found, "pg_stats": stats} if stats else found


def osd_ok_to_stop(now, words):
    """Answers `osd ok-to-stop`. Like Ceph, it always approves an OSD that does not exist."""
    if "--max" in words:
        del words[words.index("--max"):words.index("--max") + 2]
    try:
        asked = sorted({int(word[4:] if word.startswith("osd.") else word) for word in words})
    except ValueError:
        raise Refused(22, "invalid command") from None
    unknown, degraded, more, inactive, already = groups_after_stop(now, asked)
    bad = set(already) | set(inactive)
    found = {"ok_to_stop": not bad and not unknown, "osds": asked, "num_ok_pgs": len(degraded) + len(more), "num_not_ok_pgs": len(bad)}
    lists = {"unknown_pgs": unknown, "bad_already_inactive": already, "bad_become_inactive": inactive, "ok_become_degraded": degraded, "ok_become_more_degraded": more}
    found.update({name: each for name, each in lists.items() if each})
    if unknown:
        raise Refused(11, "%d pgs have unknown state; cannot draw any conclusions" % len(unknown), found)
    if bad:
        raise Refused(16, "unsafe to stop osd(s) at this time (%d PGs are or would become offline)" % len(bad), found)
    return compact(found), found


def groups_after_stop(now, asked):
    unknown, degraded, more, inactive, already = [], [], [], [], []
    judged = slice(-1, None) if now.with_fault("ok-to-stop-misses-pgs") else slice(None)
    for name, (state, has) in now.groups().items():
        if state == "unknown":
            unknown.append(name)
        elif set(has[judged]) & set(asked):
            if "active+" not in state:
                already.append(name)
            if len(set(has) - set(asked)) < ceph_cluster.MIN_SIZE:
                inactive.append(name)
            elif "active+" in state:
                (more if "degraded" in state else degraded).append(name)
    return unknown, degraded, more, inactive, already


def osd_safe_to_destroy(now, words):
    count = len([name for name, (_, has) in now.groups().items() if int(words[0]) in has])
    if count:
        raise Refused(16, "OSD(s) %s have %d pgs currently mapped to them. " % (words[0], count))
    sys.stderr.write("OSD(s) %s are safe to destroy without reducing data durability.\n" % words[0])
    return "", None


def orch(now, words):
    raise Refused(2, "No orchestrator configured (try `ceph orch set backend`)")


ASKED = {
    "health": health, "status": status, "quorum_status": quorum_status, "osd stat": osd_stat, "osd dump": osd_dump, "osd tree": osd_tree, "osd ls-tree": osd_ls_tree,
    "osd ls": osd_ls, "osd pool ls": pool_ls, "mon stat": mon_stat, "mgr stat": mgr_stat, "mgr dump": mgr_dump, "node ls": node_ls,
    "fs ls": ceph_fs.fs_ls, "fs dump": ceph_fs.fs_dump, "mds stat": ceph_fs.mds_stat, "mds ok-to-stop": ceph_fs.mds_ok_to_stop, "mon ok-to-stop": mon_ok_to_stop,
    "config-key dump": key_dump, "config-key get": key_get, "pg map": pg_map,
}
CHANGES = {
    "osd set": flag(True), "osd unset": flag(False), "osd set-group": group_flag(True), "osd unset-group": group_flag(False), "osd in": mark(True), "osd out": mark(False),
    "mgr fail": mgr_fail, "fs set": ceph_fs.fs_set, "fs fail": ceph_fs.fs_fail, "config-key set": key_set, "config-key rm": key_rm,
}
OF_THE_MANAGER = {"pg stat": pg_stat, "pg dump": pg_dump, "pg ls": pg_ls, "osd ok-to-stop": osd_ok_to_stop, "osd safe-to-destroy": osd_safe_to_destroy, "orch": orch}
WITH_ARGUMENTS = {"pg map", "osd ls-tree", "osd ok-to-stop", "osd safe-to-destroy", "mon ok-to-stop", "mds ok-to-stop", "config-key get", *CHANGES} - {"mgr fail"}


def wait_until(condition, seconds=None):
    """Returns the cluster once the condition holds, or None after the time limit. Without one, waits until the program is killed."""
    until = None if seconds is None else time.time() + min(seconds, node_state.imposed(seconds))
    while not condition(now := Ceph.look()):
        if until is not None and time.time() >= until:
            return None
        time.sleep(0.1)
    return now


def command(words):
    """Returns the subcommand and its arguments."""
    for length in (3, 2, 1):
        name = " ".join(words[:length])
        if name in ASKED or name in CHANGES or name in OF_THE_MANAGER:
            return name, words[length:]
    return None, words


def options(arguments):
    """Returns (words, format, seconds to wait for the monitors, whether the client gives up)."""
    words, form, seconds, client = [], "", None, False
    rest = list(arguments)
    while rest:
        name, equals, value = rest.pop(0).partition("=")
        if name in ("-f", "--format", "--connect-timeout", "--client-mount-timeout", "--rados-mon-op-timeout", "-n", "--name", "--id", "-c", "--conf", "-k", "--keyring", "--cluster", "--namespace"):
            value = value if equals else rest.pop(0) if rest else ""
            if name in ("-f", "--format"):
                form = value
            elif name in ("--connect-timeout", "--client-mount-timeout"):
                seconds, client = float(value), name != "--connect-timeout"
        else:
            words.append("status" if name in ("-s", "--status") else name + equals + value)
    return words, form, seconds, client


def show(text, value, form):
    if not form.startswith("json"):
        if text:
            print(text)
        return
    # Ceph begins JSON with an empty line, even if no value follows.
    print()
    if value is not None:
        print(value if isinstance(value, str) else compact(value) if form == "json" else pretty(value) + "\n")


def has_key():
    admins = [node for node in node_state.nodes() if node_state.fault("only-admin-key", node) is not None]
    return not admins or node_state.NODE in admins


def ceph(arguments):
    words, form, seconds, client = options(arguments)
    if words[:1] == ["daemon"]:
        return daemon(words[1:])
    if not has_key():
        return fail(NO_KEY)
    name, rest = command(words)
    if not wait_until(lambda now: now.quorum(), seconds):
        return fail("[errno 110] RADOS timed out (error connecting to the cluster)\n" if client else "timed out\n")
    if words[:1] == ["tell"]:
        return tell(words[1:], form)
    if name is None or (name in WITH_ARGUMENTS and not rest):
        return fail("no valid command found, or none that the lab pretends: %s\nError EINVAL: invalid command\n" % " ".join(words), 22)
    if name in OF_THE_MANAGER:
        wait_until(lambda now: now.quorum() and now.manager_answers())
    try:
        if name in CHANGES:
            text, value = Ceph.act(lambda now: CHANGES[name](now, rest))
        else:
            text, value = (ASKED.get(name) or OF_THE_MANAGER[name])(Ceph.look(), rest)
    except Refused as refused:
        sys.stderr.write("Error %s: %s\n" % (CODES[refused.code], refused.text))
        show("" if refused.out is None else compact(refused.out), refused.out, form)
        return refused.code
    show(text, value, form)
    return 0


def daemon(words):
    """Asks the local monitor for its own state. This needs no quorum."""
    now, here = Ceph.look(), node_state.NODE
    if words != ["mon." + here, "mon_status"] or here not in ceph_cluster.hosts("mon") or not now.is_running(here, "ceph-mon@" + here):
        return fail("admin_socket: exception getting command descriptions: [Errno 2] No such file or directory\n", 22)
    names = now.quorum()
    state = "probing" if here not in names else "leader" if here == names[0] else "peon"
    ranks = [ceph_cluster.hosts("mon").index(name) for name in names]
    print(pretty({"name": here, "rank": ceph_cluster.hosts("mon").index(here), "state": state, "quorum": ranks, "outside_quorum": [] if here in names else [here]}))
    return 0


def tell(words, form):
    kind, _, name = "".join(words[:1]).partition(".")
    if kind == "mds" and words[1:] in (["session", "ls"], ["client", "ls"], ["damage", "ls"]):
        return tell_mds(name, words[1], form)
    if kind == "mon" and words[1:] == ["sessions"]:
        found = ceph_clients.monitor_sessions(wait_until(lambda now: name in now.quorum()), name)
        show(pretty(found), found, form)
        return 0
    if kind != "osd" or words[1:] not in (["dump_watchers"], ["version"]) or (name != "*" and osd_number(name) is None):
        return fail("not pretended here: tell %s\n" % " ".join(words), 22)
    code = 0
    for number in ceph_cluster.osds() if name == "*" else [osd_number(name)]:
        # It waits for an OSD that is gone until the map has it as down.
        now = wait_until(lambda now: now.osd_answers(number) or not now.osd(number)["up"])
        if not now.osd(number)["up"]:
            code = fail("Error ENXIO: problem getting command descriptions from osd.%d\n" % number, 6)
            continue
        found = VERSION if words[1] == "version" else ceph_clients.watches_on(now, number)
        print("\n" * (form == "json") + "osd.%d: " % number * (name == "*") + (compact if form == "json" else pretty)(found), flush=True)
    return code


def tell_mds(name, topic, form):
    now = Ceph.look()
    if name not in ceph_fs.daemons(now):
        return fail("Error ENOENT: problem getting command descriptions from mds.%s\n" % name, 2)
    if name in ceph_fs.standbys(now):
        return fail("Error ENOSYS: \n", 38)
    found = [] if topic == "damage" else ceph_clients.sessions(now)
    show(pretty(found), found, form)
    return 0


def rbd(arguments):
    words, form, _, _ = options(arguments)
    is_long = "-l" in words
    words = [word for word in words if word not in ("-l", "-p", "--pool")]
    if words[:1] not in (["ls"], ["status"]) or len(words) != 2:
        return fail("rbd: not pretended here: %s\n" % " ".join(words), 22)
    if not has_key() and not {"-n", "--name", "--id"} & set(arguments):
        return fail(NO_KEY.partition("\n")[0] + "\nrbd: couldn't connect to the cluster!\n", 2)
    pool = words[1].partition("/")[0]
    pools = {name: number for number, name in node_state.cluster()["pools"].items()}
    wait_until(lambda now: now.quorum())
    if pool not in pools:
        return fail("rbd: error opening pool '%s': (2) No such file or directory\n" % pool, 2)
    # Reads hang while the data cannot be reached.
    now = wait_until(lambda now: now.serves(pools[pool]))
    images = [each for each in ceph_clients.images(now) if each.startswith(pool + "/")]
    if words[0] == "ls":
        names = [each.partition("/")[2] for each in images]
        rows = [{"image": name, "id": ceph_clients.image_id(pool + "/" + name), "size": 67108864, "format": 2} for name in names]
        if names or form == "json":
            print(compact(rows if is_long else names) if form == "json" else "\n".join(names))
        return 0
    if words[1] not in images:
        return fail("rbd: error opening image %s: (2) No such file or directory\n" % words[1].partition("/")[2], 2)
    return print_watchers(words[1], form)


def print_watchers(image, form):
    watchers = [each for each in ceph_clients.image_watchers(Ceph.look()) if each["image"] == image]
    if form == "json":
        print(compact({"watchers": [{name: each[name] for name in ("address", "client", "cookie")} for each in watchers]}))
    elif watchers:
        print("Watchers:")
        for each in watchers:
            print("\twatcher=%(address)s client.%(client)d cookie=%(cookie)d" % each)
    else:
        print("Watchers: none")
    return 0


def main(program, arguments):
    return (rbd if program == "rbd" else ceph)(arguments)
