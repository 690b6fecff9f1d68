"""CephFS: one file system, which exists while a host has the fault cephfs. Its ranks follow the MDS daemons that run.

The sentences and `mds stat` are as recorded (outputs/ceph/70). `mds ok-to-stop` and the fields of `fs dump` follow Ceph's source.

Effects (node_state.effect):
    file system down, file system up                             its name
"""
import sys

import node_state
from exits import Refused
from hosts import RUNNING, STOPPING

NAME, UNIT = "share", "ceph-mds@"
ACTIVE, REPLAY, STARTING, LEAVING, FAILED = "up:active", "up:replay", "up:starting", "up:stopping", "failed"
RANK_SECONDS = 4
# An MDS that nobody stopped in order keeps its rank until then (mds_beacon_grace).
BEACON_SECONDS = 15
# From this many ranks on, `mds stat` prints no names.
NAMELESS_RANKS = 5


def unit_names(node, ranks):
    return [UNIT + node + ("-%d" % number if number else "") for number in range(ranks)]


def create(ranks):
    return {"maxMds": ranks, "oldMaxMds": 0, "joinable": True, "ranks": []}


def daemons(now):
    """Maps each running MDS to its host and its gid."""
    return {name[len(UNIT):]: (node, gid(entry["pid"])) for node, units in now.saved["units"].items() for name, entry in units.items()
            if name.startswith(UNIT) and entry["state"] in (RUNNING, STOPPING)}


def gid(pid):
    return 404000 + pid % 10000


def ranks(now):
    return now.saved["fs"]["ranks"] if now.saved["fs"] else []


def held(now):
    return [(number, rank) for number, rank in enumerate(ranks(now)) if rank["state"] != FAILED]


def standbys(now):
    taken = [rank["name"] for _, rank in held(now)]
    return [name for name in daemons(now) if name not in taken]


def step(now, has_storage):
    """Applies one change that is due. Ranks start and stop one after the other, and only while the OSDs serve."""
    fs, running, spare = now.saved["fs"], daemons(now), standbys(now)

    def take(state):
        return {"name": spare[0], "host": running[spare[0]][0], "gid": running[spare[0]][1], "state": state, "since": now.at}

    for number, rank in enumerate(fs["ranks"]):
        if rank["state"] == FAILED:
            if spare and fs["joinable"]:
                rank.update(take(REPLAY))
                return True
        elif running.get(rank["name"]) != (rank["host"], rank["gid"]):
            entry = now.saved["units"][rank["host"]].get(UNIT + rank["name"])
            if entry is None or entry.get("inOrder") or now.reached(entry["since"], BEACON_SECONDS):
                rank["state"] = FAILED
                return True
        elif rank["state"] != ACTIVE and now.reached(rank["since"], RANK_SECONDS) and has_storage():
            if rank["state"] == LEAVING:
                del fs["ranks"][number]
            rank["state"] = ACTIVE
            return True
    if any(rank["state"] != ACTIVE for rank in fs["ranks"]):
        return False
    if len(fs["ranks"]) > fs["maxMds"]:
        fs["ranks"][-1].update({"state": LEAVING, "since": now.at})
        return True
    if len(fs["ranks"]) < fs["maxMds"] and spare and fs["joinable"]:
        fs["ranks"].append(take(STARTING))
        return True
    return False


def is_degraded(now):
    return any(rank["state"] in (FAILED, REPLAY) for rank in ranks(now))


def checks(now):
    found = {}
    if is_degraded(now):
        found["FS_DEGRADED"] = ("1 filesystem is degraded", 1, ["fs %s is degraded" % NAME])
    if ranks(now) and not held(now):
        found["MDS_ALL_DOWN"] = ("1 filesystem is offline", 1, ["fs %s is offline because no MDS is active for it." % NAME])
    return found


def mdsmap(now):
    fs = now.saved["fs"]
    info = {"gid_%d" % rank["gid"]: {"gid": rank["gid"], "name": rank["name"], "rank": number, "state": rank["state"]} for number, rank in held(now)}
    return {"flags": 18 if fs["joinable"] else 19, "max_mds": fs["maxMds"], "in": list(range(len(fs["ranks"]))), "up": {"mds_%d" % number: rank["gid"] for number, rank in held(now)},
            "failed": [number for number, rank in enumerate(fs["ranks"]) if rank["state"] == FAILED], "damaged": [], "info": info, "enabled": True, "fs_name": NAME}


def fsmap(now):
    spare = [{"gid": daemons(now)[name][1], "name": name, "rank": -1, "state": "up:standby"} for name in standbys(now)]
    found = [{"mdsmap": mdsmap(now), "id": 1}] if now.saved["fs"] else []
    return {"epoch": 1, "default_fscid": 1 if found else -1, "standbys": spare, "filesystems": found}


def summary(now):
    """The part of `ceph status`."""
    by_rank = [{"filesystem_id": 1, "rank": number, "name": rank["name"], "status": rank["state"], "gid": rank["gid"]} for number, rank in held(now)]
    counts = {"id": 1, "up": len(by_rank), "in": len(ranks(now)), "max": now.saved["fs"]["maxMds"]} if now.saved["fs"] else {}
    return {"epoch": 1, **counts, "by_rank": by_rank, "up:standby": len(standbys(now))}


def fs_ls(now, words):
    if not now.saved["fs"]:
        return "No filesystems enabled", []
    return "name: %s, metadata pool: m, data pools: [d ]" % NAME, [{"name": NAME, "metadata_pool": "m", "metadata_pool_id": 3, "data_pool_ids": [4], "data_pools": ["d"]}]


def fs_dump(now, words):
    sys.stderr.write("dumped fsmap epoch 1\n")
    fs = now.saved["fs"]
    return "e1\n" + ("Filesystem '%s' (1)\nfs_name\t%s\nmax_mds\t%d" % (NAME, NAME, fs["maxMds"]) if fs else "No filesystems configured"), fsmap(now)


def mds_stat(now, words):
    up, failed = held(now), len(ranks(now)) - len(held(now))
    said = "%s:%d%s" % (NAME, len(up), "/%d" % len(ranks(now)) if failed else "") if now.saved["fs"] else ""
    if 0 < len(up) < NAMELESS_RANKS:
        said += " {%s}" % ",".join("%d=%s=%s" % (number, rank["name"], rank["state"]) for number, rank in up)
    if standbys(now):
        said += " %d up:standby" % len(standbys(now))
    if len(up) >= NAMELESS_RANKS:
        states = [rank["state"] for _, rank in up]
        said += "".join(" %d %s" % (states.count(state), state) for state in sorted(set(states)))
    return said + (", %d failed" % failed if failed else ""), {"fsmap": fsmap(now), "mdsmap_first_committed": 1, "mdsmap_last_committed": 1}


def mds_ok_to_stop(now, words):
    if is_degraded(now):
        raise Refused(16, "one or more filesystems is currently degraded")
    active = [str(rank["gid"]) for _, rank in held(now) if rank["name"] in words]
    spare = [str(daemons(now)[name][1]) for name in standbys(now) if name in words]
    if len(standbys(now)) - len(spare) < len(active):
        raise Refused(16, "insufficent standby MDS daemons to stop active gids %s and/or standby gids %s" % (",".join(active), ",".join(spare)))
    sys.stderr.write("should be safe to stop [%s]\n" % ",".join(words))
    return "", None


def named(now, words):
    if not now.saved["fs"] or words[0] != NAME:
        raise Refused(2, "Filesystem not found: '%s'" % words[0])
    return now.saved["fs"]


def fs_set(now, words):
    fs = named(now, words)
    if words[1:] == ["down", "true"]:
        if fs["maxMds"]:
            fs.update({"oldMaxMds": fs["maxMds"], "maxMds": 0})
            node_state.effect("file system down", NAME)
        sys.stderr.write("%s marked down. \n" % NAME)
    elif words[1:] == ["down", "false"]:
        if not fs["maxMds"]:
            node_state.effect("file system up", NAME)
        fs["maxMds"] = fs["oldMaxMds"] or 1
        sys.stderr.write("%s marked up, max_mds = %d\n" % (NAME, fs["maxMds"]))
    elif words[1:] in (["joinable", "true"], ["joinable", "false"]):
        fs["joinable"] = words[2] == "true"
        sys.stderr.write(NAME + (" marked joinable; MDS may join as newly active.\n" if fs["joinable"] else " marked not joinable; MDS cannot join as newly active.\n"))
    else:
        raise Refused(22, "invalid command")
    return "", None


def fs_fail(now, words):
    named(now, words)["joinable"] = False
    for rank in ranks(now):
        rank["state"] = FAILED
    sys.stderr.write("%s marked not joinable; MDS cannot join the cluster. All MDS ranks marked failed.\n" % NAME)
    return "", None
