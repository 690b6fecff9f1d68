"""Stands in for Ceph's Python library on a cluster of 42 hosts, 1,008 OSDs and 32,768 PGs, with generated answers.

The files `stopped` and `client` beside it stop the OSDs of host-1, and give osd.1000 a watcher.
"""
import json
import os
import pathlib
import threading

STATE, ANSWERS = pathlib.Path(os.environ["PATH"]), pathlib.Path(os.environ["ANSWERS"])
HOSTS, OSDS_PER_HOST, PGS = 42, 24, 32768
OSDS = range(HOSTS * OSDS_PER_HOST)
STOPPED = set(range(OSDS_PER_HOST, 2 * OSDS_PER_HOST)) if (STATE / "stopped").exists() else set()
# No OSD answers before this many are being asked, so a script that asks them in turn fails.
TOGETHER = threading.Semaphore(0), 16


class Error(Exception):
    pass


def recorded(name):
    return json.loads((ANSWERS / f"{name}.json").read_text())


def pg(number):
    acting = [osd for osd in ((number + copy * 5 * OSDS_PER_HOST) % len(OSDS) for copy in range(3)) if osd not in STOPPED]
    state = "active+clean" if len(acting) == 3 else "active+undersized+degraded"
    return {"pgid": f"2.{number:x}", "state": state, "up": acting, "acting": acting, "reported_epoch": 1000, "avail_no_missing": list(map(str, acting))}


def status():
    found = recorded("status")
    degraded = sum(pg(number)["state"] != "active+clean" for number in range(PGS)) if STOPPED else 0
    counts = {"active+clean": PGS - degraded, "active+undersized+degraded": degraded}
    found["pgmap"].update(num_pgs=PGS, pgs_by_state=[{"state_name": state, "count": count} for state, count in counts.items() if count])
    return found


def osd_dump(noout):
    found = recorded("osd-dump")
    found["osds"] = [dict(found["osds"][0], osd=osd, up=int(osd not in STOPPED), state=["exists"] + ["noout"] * (f"osd.{osd}" in noout)) for osd in OSDS]
    found["pools"] = [pool for pool in found["pools"] if pool["pool"] == 2]
    return found


class Rados:
    def __init__(self, conffile):
        self.keys, self.noout, self.asked = {}, [], 0
        self.lock = threading.Lock()

    def conf_parse_env(self):
        pass

    def connect(self):
        pass

    def osd_command(self, number, text, _):
        waiting, needed = TOGETHER
        with self.lock:
            self.asked += 1
            if self.asked == needed:
                waiting.release()
        with waiting:
            if number in STOPPED:
                return -6, b"", "osd down"
        has_client = number == 1000 and (STATE / "client").exists()
        watchers = [{"object": "rbd_header.1", "namespace": "", "entity_addr_t": {"addr": "10.79.0.15:0"}}] * has_client
        return 0, json.dumps(watchers).encode(), ""

    def mon_command(self, text, _):
        request = json.loads(text)
        query = " ".join([request["prefix"], *request.get("dumpcontents", []), *request.get("states", [])])
        with self.lock, (STATE / "requests").open("a") as log:
            print(query, file=log)
        if query == "config-key set":
            self.keys[request["key"]] = request["val"]
        elif query == "osd set-group":
            self.noout = request["who"]
        return 0, json.dumps(self._answer(query, request)).encode(), ""

    mgr_command = mon_command

    def _answer(self, query, request):
        hosts = {f"host-{host}": list(OSDS[host * OSDS_PER_HOST:(host + 1) * OSDS_PER_HOST]) for host in range(HOSTS)}
        answers = {
            "status": status,
            "osd dump": lambda: osd_dump(self.noout),
            "node ls": lambda: {**recorded("node-ls"), "osd": hosts, "mds": {}},
            "mgr dump": lambda: recorded("mgr-dump"),
            "fs dump": lambda: {"filesystems": [], "standbys": []},
            "config-key dump": lambda: self.keys,
            "osd ok-to-stop": lambda: {"ok_to_stop": True},
            "pg map": lambda: pg(int(request["pgid"][2:], 16)),
            "pg dump pgs": lambda: {"pg_ready": True, "pg_stats": list(map(pg, range(PGS)))},
            "pg dump pgs_brief": lambda: {"pg_ready": True, "pg_stats": [
                {key: each[key] for key in ("pgid", "state", "up", "acting")} for each in map(pg, range(PGS))]},
            "pg ls degraded": lambda: {"pg_ready": True, "pg_stats": [each for each in map(pg, range(PGS)) if "degraded" in each["state"]]}}
        return answers[query]() if query in answers else {}
