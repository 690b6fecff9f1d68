"""Stands in for Ceph's Python library, `ceph` and `systemctl` on 42 hosts with 1,008 OSDs and 32,768 PGs.

It keeps its state in the folder that PATH names. There, `boots.json` can give each host's boot id, or null if the host is off,
and the file `client` gives osd.1000 a watcher. A daemon that is stopped runs again after the next boot of its host.
"""
import fcntl
import json
import os
import pathlib
import shutil
import sys
import threading
import time
from contextlib import contextmanager

STATE, ANSWERS = pathlib.Path(os.environ["PATH"]), pathlib.Path(os.environ["ANSWERS"])
HOSTS = [f"ce-{number}" for number in range(1, 43)]
MONITORS = HOSTS[:3]
OSDS_PER_HOST, PGS = 24, 32768
OSDS = range(len(HOSTS) * OSDS_PER_HOST)
# As measured on real Ceph.
SECONDS_PER_OSD = 0.037
# No OSD answers before this many are being asked, so a script that asks them in turn fails.
MIN_ASKED_TOGETHER = 16
ENXIO, EINVAL = 6, 22


class Error(Exception):
    pass


def recorded(name):
    return json.loads((ANSWERS / f"{name}.json").read_text())


def saved(name, default):
    return json.loads((STATE / name).read_text()) if (STATE / name).exists() else default


def osds_on(host):
    first = HOSTS.index(host) * OSDS_PER_HOST
    return list(OSDS[first:first + OSDS_PER_HOST])


def daemons_on(host):
    return [f"osd.{osd}" for osd in osds_on(host)] + [f"{kind}.{host}" for kind in ("mon", "mgr") if host in MONITORS]


@contextmanager
def cluster():
    with (STATE / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        now = Cluster()
        yield now
        (STATE / "state.json").write_text(json.dumps(now.state))


class Cluster:
    def __init__(self):
        self.boots = saved("boots.json", dict.fromkeys(HOSTS, "first"))
        self.state = saved("state.json", {"epoch": 1000, "stopped": {}, "up": {}, "keys": {}, "noout": [], "manager": MONITORS[0]})
        running = {daemon: self.boots[host] for host in HOSTS for daemon in daemons_on(host)
                   if self.boots[host] not in (None, self.state["stopped"].get(daemon))}
        before = self.state["up"]
        self.state["epoch"] += running != {daemon: boot for daemon, (boot, _) in before.items()}
        self.up = self.state["up"] = {
            daemon: before[daemon] if daemon in before and before[daemon][0] == boot else [boot, self.state["epoch"]]
            for daemon, boot in running.items()}
        self.quorum = [host for host in MONITORS if f"mon.{host}" in self.up]
        self.managers = sorted((host for host in MONITORS if f"mgr.{host}" in self.up), key=self.state["manager"].__ne__)
        self.up_osds = {osd for osd in OSDS if f"osd.{osd}" in self.up}

    def pg(self, number):
        acting = [osd for osd in ((number + copy * 5 * OSDS_PER_HOST) % len(OSDS) for copy in range(3)) if osd in self.up_osds]
        state = ["stale+peering", "undersized+degraded+peered", "active+undersized+degraded", "active+clean"][len(acting)]
        return {"pgid": f"2.{number:x}", "state": state, "up": acting, "acting": acting, "reported_epoch": self.state["epoch"],
                "avail_no_missing": list(map(str, acting))}

    def pg_list(self, state="", padding=True):
        """The padding stands for the fields that no script reads, which bring a real entry to 2.2 kB."""
        unread = {f"unread_counter_{number}": 1000000 + number for number in range(70 * padding)}
        return {"pg_ready": True, "pg_stats": [{**each, **unread} for each in map(self.pg, range(PGS)) if state in each["state"]]}

    def status(self):
        found = recorded("status")
        states = [self.pg(number)["state"] for number in range(PGS)]
        found["pgmap"].update(num_pgs=PGS, pgs_by_state=[{"state_name": state, "count": states.count(state)} for state in set(states)])
        found["osdmap"].update(epoch=self.state["epoch"], num_osds=len(OSDS), num_in_osds=len(OSDS), num_up_osds=len(self.up_osds))
        found["mgrmap"].update(available=bool(self.managers), num_standbys=len(self.managers[1:]))
        return {**found, "quorum_names": self.quorum, "fsmap": {"epoch": 1, "by_rank": [], "up:standby": 0}}

    def osd_dump(self):
        found, noout = recorded("osd-dump"), self.state["noout"]
        found["osds"] = [dict(found["osds"][0], osd=osd, up=int(osd in self.up_osds), up_from=self.up.get(f"osd.{osd}", [0, 0])[1],
                              state=["exists"] + ["noout"] * (f"osd.{osd}" in noout)) for osd in OSDS]
        found["pools"] = [pool for pool in found["pools"] if pool["pool"] == 2]
        found["flags_set"] += ["noout"] * ("cluster" in noout)
        return {**found, "epoch": self.state["epoch"]}

    def set_noout(self, names, is_set):
        self.state["noout"] = sorted(set(self.state["noout"]).difference(names).union(names * is_set))

    def ask(self, words):
        """Raises KeyError for a command that it does not know."""
        with (STATE / "requests").open("a") as log:
            print(*words[:3], file=log)
        rest, keys = words[2:], self.state["keys"]
        on_monitors = {host: [host] for host in MONITORS}
        return {
            "status": self.status,
            "osd dump": self.osd_dump,
            "node ls": lambda: {"mon": on_monitors, "mgr": on_monitors, "osd": {host: osds_on(host) for host in HOSTS}},
            "mgr dump": lambda: {"available": bool(self.managers), "active_name": "".join(self.managers[:1]),
                                 "standbys": [{"name": name} for name in self.managers[1:]]},
            "mgr fail": lambda: self.state.update(manager=self.managers[1]),
            "fs dump": lambda: {"filesystems": [], "standbys": []},
            "config-key dump": lambda: keys,
            "config-key set": lambda: keys.update([rest]),
            "config-key rm": lambda: keys.pop(rest[0], None),
            "osd set": lambda: self.set_noout(["cluster"], True),
            "osd unset": lambda: self.set_noout(["cluster"], False),
            "osd set-group": lambda: self.set_noout(rest[1:], True),
            "osd unset-group": lambda: self.set_noout(rest[1:], False),
            "osd ok-to-stop": lambda: {"ok_to_stop": True},
            "pg map": lambda: self.pg(int(rest[0][2:], 16)),
            "pg dump": lambda: self.pg_list(padding=rest == ["pgs"]),
            "pg ls": lambda: self.pg_list(*rest)}[" ".join(words[:2])]()


class Rados:
    def __init__(self, conffile):
        self.up_osds, self.asked, self.enough_are_asked = set(), [], threading.Event()

    def conf_parse_env(self):
        pass

    def connect(self):
        with cluster() as now:
            if len(now.quorum) < 2:
                raise Error("timed out")
            self.up_osds = now.up_osds

    def osd_command(self, number, text, _):
        self.asked.append(number)
        if len(self.asked) >= MIN_ASKED_TOGETHER:
            self.enough_are_asked.set()
        self.enough_are_asked.wait()
        time.sleep(SECONDS_PER_OSD)
        if number not in self.up_osds:
            return -ENXIO, b"", "osd down"
        has_client = number == 1000 and (STATE / "client").exists()
        watchers = [{"object": "rbd_header.1", "namespace": "", "entity_addr_t": {"addr": "10.79.0.15:0"}}] * has_client
        return 0, json.dumps(watchers).encode(), ""

    def mon_command(self, text, _):
        request = json.loads(text)
        words = request.pop("prefix").split()
        del request["format"]
        for value in request.values():
            words += value if isinstance(value, list) else [value]
        with cluster() as now:
            return 0, json.dumps(now.ask(words)).encode(), ""

    mgr_command = mon_command


def ceph(arguments):
    """The arguments begin with --connect-timeout 10, and end with -f json."""
    words = arguments[2:-2]
    with cluster() as now:
        if len(now.quorum) < 2:
            sys.exit("timed out")
        if words[0] != "tell":
            print(json.dumps(now.ask(words)))
        elif words[2] != "version":
            sys.exit(EINVAL)
        elif words[1] not in now.up:
            sys.exit(ENXIO)


def systemctl(arguments):
    host = os.environ["QUIESCE_NODE"]
    units = {"ceph-{}@{}.service".format(*daemon.split(".")): daemon for daemon in (daemons_on(host) if host in HOSTS else [])}
    with cluster() as now:
        for unit, daemon in units.items():
            if arguments[0] == "show":
                print(f"Id={unit}\nActiveState={'active' if daemon in now.up else 'inactive'}\nUnitFileState=enabled\n")
            elif arguments[0] in ("start", "stop") and unit in arguments:
                now.state["stopped"][daemon] = now.boots[host] if arguments[0] == "stop" else None


def install():
    """Fills the folder, and forgets an earlier state. The scripts use the library only beside a `ceph` that imports it."""
    for program in {"sh", "timeout", "cat"} - set(os.listdir(STATE)):
        (STATE / program).symlink_to(shutil.which(program, path=os.defpath))
    programs = {name: f"#!{sys.executable} -BS\nimport sys\nimport rados\nrados.{name}(sys.argv[1:])\n" for name in ("ceph", "systemctl")}
    programs["python3"] = f'#!/bin/sh\nPYTHONPATH="$PATH" exec {sys.executable} -BS "$@"\n'
    for name, text in {**programs, "rados.py": pathlib.Path(__file__).read_text()}.items():
        (STATE / name).write_text(text)
        (STATE / name).chmod(0o755)
    (STATE / "state.json").unlink(missing_ok=True)


if __name__ == "__main__":
    install()
