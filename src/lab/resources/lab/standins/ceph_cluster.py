"""The state of a Ceph cluster, derived from its running hosts and processes (reference ceph.md).

state/hosts.json also holds the monitors' map of the OSDs with its flags, the active manager, the file system, the config-key
store, and who has an image open.

Effects (node_state.effect):
    flag set, flag unset; host flag set, host flag unset         the flag; the flag and the host or OSD
    manager failed                                               the manager
    image opened, image closed                                   pool/image, on the client
    osd marked out                                               the OSD, on its host
"""
import ceph_fs
import hosts as plain
import node_state
from hosts import RUNNING, STOPPING, FAILED, UP_SECONDS

OSD, GATEWAY = "ceph-osd@", "ceph-radosgw@rgw."
FIRST_EPOCH = 33
ELECTION_SECONDS = 4
MANAGER_SECONDS = 2
# A manager that is gone counts as active until then (mon_mgr_beacon_grace).
BEACON_SECONDS = 30
OSD_SECONDS = 6
# A new manager hears of the placement groups of an OSD after this time.
REPORT_SECONDS = 4
PEERING_SECONDS = 5
ACTIVATING_SECONDS = 6
COPY_SECONDS = 20
# An OSD that nobody stopped in order is missed by the others (osd_heartbeat_grace).
GRACE_SECONDS = 20
OUT_SECONDS = 600
# An OSD without monitors gives up.
GIVES_UP_SECONDS = 300
STOP_SECONDS = 1.5
STOP_ALONE_SECONDS = 5
WATCHER_SECONDS = 30
MIN_SIZE = 2
MIN_UP_RATIO = 0.3
MIN_IN_RATIO = 0.75


def hosts(role):
    return [each["name"] for each in node_state.cluster()["nodes"] if role in each["roles"]]


_osds = {}


def osds():
    """Each OSD with its host."""
    if not _osds:
        _osds.update({number: each["name"] for each in node_state.cluster()["nodes"] for number in each["osds"]})
    return _osds


def unit_names(node):
    """Returns the units that a host starts at boot."""
    found = ["sshd", "cron"]
    if node in hosts("mon"):
        found += ["ceph-mon@" + node, "ceph-mgr@" + node]
    found += ["ceph-osd@%d" % number for number, host in osds().items() if host == node]
    return found + [each["name"] for each in node_state.cluster()["applications"] if each["node"] == node]


class Ceph(plain.Hosts):
    BOOT_SECONDS = (("ceph-mon@", 1), ("ceph-mgr@", 2), ("ceph-osd@", 3), ("", 2))
    # As in Debian's unit files.
    START_LIMITS = (("ceph-mon@", (5, 1800)), (GATEWAY, (5, 30)), ("ceph-", (3, 1800))) + plain.Hosts.START_LIMITS

    def __init__(self, saved):
        # An older saved state has none of these.
        super().__init__({"epoch": FIRST_EPOCH, "keys": {}, "fs": None, "lastReport": None, **saved})

    def osd(self, number):
        return self.saved["osds"][str(number)]

    def step(self):
        return (
            super().step()
            or self._manager_step()
            or any(self._osd_step(number) for number in osds())
            or bool(self.saved["fs"] and self.quorum() and ceph_fs.step(self, lambda: self.serves("2")))
            or any(self._client_step(each) for each in node_state.cluster()["applications"]))

    def target_of(self, name):
        if name.startswith("ceph-"):
            return "ceph.target" if name.endswith(".target") else name.partition("@")[0] + ".target"
        return super().target_of(name)

    def end(self, node, name, in_order):
        if name == "ceph-mgr@%s" % self.saved["manager"]["active"]:
            self.keep_last_report()
        if name.startswith(OSD) and self.osd_answers(int(name[len(OSD):])):
            self.osd(name[len(OSD):])["endedAt"] = self.at
        # An OSD tells the monitors, if there are any.
        super().end(node, name, in_order and (not name.startswith(OSD) or bool(self.quorum())))

    def stop_seconds(self, name):
        if name.startswith(OSD):
            return STOP_SECONDS if self.quorum() else STOP_ALONE_SECONDS
        return super().stop_seconds(name)

    def process(self, name):
        kind, _, number = name.partition("@")
        if not number:
            return super().process(name)
        return "ceph", ["/usr/bin/" + kind.replace("ceph-radosgw", "radosgw"), "-f", "--cluster", "ceph", "--id", number, "--setuser", "ceph", "--setgroup", "ceph"]

    # Faults

    def with_fault(self, fault):
        return [node for node in node_state.nodes() if self.fault(node, fault) is not None]

    def _switch_maintenance(self, node, enters):
        """As cephadm does it, but to the units of the packages."""
        flags = self.saved["hostFlags"].setdefault(node, [])
        flags[:] = [flag for flag in flags if flag != "noout"] + ["noout"] * (enters and node in hosts("osd"))
        for name in [each for each in self.saved["units"][node] if each.startswith("ceph-")]:
            self.unit(node, name)["disabled"] = enters
            if enters:
                self.end(node, name, in_order=True)
            elif self.node(node)["up"]:
                self.start(node, name)

    def is_broken(self, node, name):
        if not name.startswith(OSD):
            return False
        fault, number = self.fault(node, "osd-stays-down"), name[len(OSD):]
        return number == str(self._dead_osd(node)) or (fault is not None and node_state.matches(str(fault.get("osd", "")), number))

    def _dead_osd(self, node):
        fault, own = self.fault(node, "osd-dead"), node_state.definition(node)["osds"]
        return None if fault is None else next((number for number in reversed(own) if node_state.matches(str(fault.get("osd", "")), str(number))), None)

    def faults_changed(self, node):
        was_held = node in self.with_fault("maintenance-mode")
        super().faults_changed(node)
        if was_held != (node in self.with_fault("maintenance-mode")):
            self._switch_maintenance(node, not was_held)
        dead = self._dead_osd(node)
        if dead is not None and self.osd(dead)["in"]:
            self.unit(node, OSD + str(dead)).update({"state": FAILED, "since": self.at, "broken": True})
            self.change_osd(dead, {"up": False, "in": False, "since": self.at - UP_SECONDS, "outSince": self.at - UP_SECONDS})
        self._deploy(node, GATEWAY, [GATEWAY + node] if self.fault(node, "gateway") is not None else [])
        ranks = {each: max(1, int(self.fault(each, "cephfs").get("ranks", 1))) for each in node_state.nodes() if self.fault(each, "cephfs") is not None}
        self._deploy(node, ceph_fs.UNIT, ceph_fs.unit_names(node, ranks.get(node, 0)))
        self.saved["fs"] = (self.saved["fs"] or ceph_fs.create(max(ranks.values()))) if ranks else None

    def _deploy(self, node, prefix, wanted):
        units = self.saved["units"][node]
        for name in [each for each in units if each.startswith(prefix) and each not in wanted]:
            del units[name]
        for name in [each for each in wanted if each not in units]:
            self.add_unit(node, name)

    # Monitors and the manager

    def quorum(self):
        """Returns the monitors in the quorum; none without a majority."""
        monitors = {node: self.unit(node, "ceph-mon@" + node) for node in hosts("mon")}
        found = [node for node, unit in monitors.items() if unit["state"] == RUNNING and self.reached(unit["since"], ELECTION_SECONDS)]
        return found if 2 * len(found) > len(monitors) else []

    def agreed_since(self):
        """Returns when the quorum formed, or None without a quorum."""
        since = sorted(self.unit(node, "ceph-mon@" + node)["since"] for node in self.quorum())
        return since[len(hosts("mon")) // 2] + node_state.imposed(ELECTION_SECONDS) if since else None

    def managers(self):
        return [node for node in hosts("mon") if self.unit(node, "ceph-mgr@" + node)["state"] in (RUNNING, STOPPING)]

    def manager_answers(self):
        """Whether the active manager is still the process that the monitors know."""
        known = self.saved["manager"]
        return known["active"] in self.managers() and self.unit(known["active"], "ceph-mgr@" + known["active"])["pid"] == known["pid"]

    def _manager_step(self):
        known = self.saved["manager"]
        agreed = self.agreed_since()
        if agreed is None or self.manager_answers():
            return False
        if known["active"] is not None:
            # Started again, it says itself that the old one is gone.
            lost = self.unit(known["active"], "ceph-mgr@" + known["active"])["since"]
            if known["active"] not in self.managers() and not self.reached(max(lost, agreed), BEACON_SECONDS):
                return False
            known.update({"active": None, "since": self.at})
            return True
        ready = [node for node in self.managers() if node != known.get("failed") or len(self.managers()) == 1]
        ready = [node for node in ready if self.reached(max(known["since"], self.unit(node, "ceph-mgr@" + node)["since"]), MANAGER_SECONDS)]
        if ready:
            known.update({"active": ready[0], "since": self.at, "pid": self.unit(ready[0], "ceph-mgr@" + ready[0])["pid"], "failed": None})
        return bool(ready)

    def keep_last_report(self):
        """Without a manager, the monitors repeat what the last one has told them."""
        if self.manager_answers():
            self.saved["lastReport"] = self.groups()

    # OSDs

    def change_osd(self, number, values):
        self.saved["epoch"] += 1
        self.osd(number).update(values)

    def up_from(self, number):
        return self.osd(number).get("upFrom", 10 + number)

    def has_flag(self, number, name):
        return any(name in flags for flags in (self.saved["flags"], self.saved["hostFlags"].get(osds()[number], []), self.osd(number).get("flags", [])))

    def osd_answers(self, number):
        """Whether the process that the map has as up still runs."""
        entry = self.unit(osds()[number], OSD + str(number))
        return self.osd(number)["up"] and entry["state"] in (RUNNING, STOPPING) and entry["pid"] == self.osd(number)["pid"]

    def _osd_step(self, number):
        host, osd = osds()[number], self.osd(number)
        entry = self.unit(host, "ceph-osd@%d" % number)
        agreed = self.agreed_since()
        if entry["state"] == RUNNING and entry["pid"] != osd["pid"]:
            return self._begins(number, entry, agreed)
        if agreed is None or entry["state"] in (RUNNING, STOPPING):
            return False
        if osd["up"]:
            up = sum(each["up"] for each in self.saved["osds"].values())
            if self.has_flag(number, "nodown") or up < MIN_UP_RATIO * len(osds()):
                return False
            if not entry.get("inOrder") and not self.reached(max(entry["since"], agreed), GRACE_SECONDS):
                return False
            self.change_osd(number, {"up": False, "since": self.at})
            return True
        stays = self.has_flag(number, "noout")
        are_in = sum(each["in"] for each in self.saved["osds"].values())
        if osd["in"] and not stays and are_in >= MIN_IN_RATIO * len(osds()) and self.reached(max(osd["since"], agreed), OUT_SECONDS):
            self.change_osd(number, {"in": False, "outSince": self.at})
            node_state.effect("osd marked out", "osd.%d" % number, host, self.at)
            return True
        return False

    def _begins(self, number, entry, agreed):
        """Lets a starting OSD join the monitors, or give up if they have no quorum. Returns whether anything changed."""
        if agreed is None:
            if not self.reached(entry["since"], GIVES_UP_SECONDS):
                return False
            self.crash(osds()[number], OSD + str(number))
            return True
        if entry.get("broken") or self.has_flag(number, "noup") or not self.reached(max(entry["since"], agreed), OSD_SECONDS):
            return False
        # Only an OSD that the monitors have marked out comes back in by itself.
        is_in = self.osd(number)["in"] or not (self.osd(number).get("outByHand") or self.has_flag(number, "noin"))
        self.change_osd(number, {"up": True, "in": is_in, "since": self.at, "pid": entry["pid"], "upFrom": self.saved["epoch"] + 1})
        return True

    # Placement groups

    def _placed(self, name):
        """Returns a group's current OSDs, and whether its data is still being copied to them."""
        placed, copying = [], False
        for number in node_state.cluster()["placementGroups"][name]:
            if self.osd(number)["in"]:
                placed.append(number)
                continue
            taken = [osds()[each] for each in node_state.cluster()["placementGroups"][name] if self.osd(each)["in"]]
            other = next((each for each, host in osds().items() if self.osd(each)["in"] and host not in taken), None)
            if other is not None:
                placed.append(other)
                copying = copying or not self.reached(self.osd(number)["outSince"], COPY_SECONDS)
        return placed, copying

    def _incomplete(self):
        """Maps each group with the fault degraded-group to the OSD that lacks its copy."""
        found = {}
        placements = node_state.cluster()["placementGroups"]
        for host, faults in self.saved["faults"].items():
            fault = faults.get("degraded-group")
            if fault is not None:
                own = {name: number for name in placements if self.objects(name) for number in placements[name] if osds()[number] == host}
                wanted = fault.get("group") or next(iter(own), None)
                if wanted in own:
                    found[wanted] = own[wanted]
        return found

    @staticmethod
    def objects(name):
        return node_state.cluster()["objects"].get(name, 0)

    def group(self, name):
        """Returns a group's true state and its OSDs. The manager may not know them yet."""
        placed, copying = self._placed(name)
        lacking = self._incomplete().get(name)
        has = [number for number in placed if self.osd(number)["up"] and number != lacking]
        if not any(map(self.osd_answers, has)):
            # Nobody reports the group. It counts as stale only if the map has its first OSD as down.
            return "active+clean" if placed[0] in has else "stale+peering" if has else "stale+active+clean", has
        second = self.with_fault("second-site")
        if len(has) < MIN_SIZE or (second and len({osds()[number] in second for number in has}) < 2):
            return "undersized+degraded+peered" if self.objects(name) else "undersized+peered", has
        newest = max(self.osd(number)["since"] for number in has)
        if not self.reached(newest, PEERING_SECONDS):
            return "peering", has
        if not self.reached(newest, ACTIVATING_SECONDS):
            return "activating", has
        if copying:
            return "active+recovering+undersized+degraded+remapped", has
        if len(has) < 3:
            return "active+undersized+degraded" if self.objects(name) else "active+undersized", has
        return "active+clean", has

    def primary(self, name):
        """Returns the OSD that serves a group, or None."""
        state, has = self.group(name)
        return has[0] if state.startswith("active+") else None

    def groups(self):
        """Returns the groups as the active manager reports them. A group is unknown until an OSD has reported it."""
        if self.saved["lastReport"] and not self.manager_answers():
            return self.saved["lastReport"]
        since = self.saved["manager"]["since"]
        heard = {number for number in osds() if self._has_told(number, since)}
        placements = node_state.cluster()["placementGroups"]
        return {name: self.group(name) if heard & set(placements[name]) else ("unknown", []) for name in placements}

    def _has_told(self, number, since):
        osd = self.osd(number)
        if self.osd_answers(number):
            return self.reached(max(osd["since"], since), REPORT_SECONDS)
        return osd.get("endedAt", 0) > since

    def serves(self, pool):
        """Whether clients can read and write there."""
        if "pause" in self.saved["flags"] or not self.quorum():
            return False
        names = [name for name in node_state.cluster()["placementGroups"] if name.startswith(pool + ".")]
        return all(state.startswith("active+") and all(map(self.osd_answers, has)) for state, has in map(self.group, names))

    # Clients

    def _client_step(self, application):
        node, image = application["node"], application["image"]
        entry = self.unit(node, application["name"])
        for watcher in self.saved["watchers"]:
            if watcher["image"] != image or (entry["state"] in (RUNNING, STOPPING) and watcher["pid"] == entry["pid"]):
                continue
            if self.fault(node, "image-held") is not None and self.node(node)["up"]:
                continue
            if entry.get("inOrder") or self.reached(entry["since"], WATCHER_SECONDS):
                self.saved["watchers"].remove(watcher)
                node_state.effect("image closed", image, node, self.at)
                return True
        if entry["state"] != RUNNING or any(each["image"] == image for each in self.saved["watchers"]) or not self.serves(pool_of(image)):
            return False
        self.saved["watchers"].append(watcher_of(application, entry["pid"]))
        node_state.effect("image opened", image, node, self.at)
        return True


def pool_of(image):
    """Returns the number of an image's pool."""
    return next(number for number, name in node_state.cluster()["pools"].items() if name == image.partition("/")[0])


def watcher_of(application, pid):
    number = pid % 1000
    return {
        "image": application["image"],
        "pid": pid,
        "address": "%s:0/%d" % (node_state.definition(application["node"])["address"], 1424399547 + number),
        "client": 4232 + number * 10,
        "cookie": 140545758371632 + number * 64,
    }


def begin(moment):
    """Returns the saved state of a cluster that has been running for a long time."""
    since = moment - UP_SECONDS
    found = plain.begin(moment, unit_names)
    units = found["units"]
    first = hosts("mon")[0]
    pids = {number: units[host]["ceph-osd@%d" % number]["pid"] for number, host in osds().items()}
    found.update({
        "osds": {str(number): {"up": True, "in": True, "since": since, "pid": pid} for number, pid in pids.items()},
        "manager": {"active": first, "since": since, "pid": units[first]["ceph-mgr@" + first]["pid"], "failed": None},
        "flags": [], "hostFlags": {},
        "watchers": [watcher_of(each, units[each["node"]][each["name"]]["pid"]) for each in node_state.cluster()["applications"]],
    })
    return found
