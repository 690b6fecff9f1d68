"""Replays the events since the last look, in order: changes of power.json and faults.json, timers, and their consequences.
For example, a node boots, Arakoon elects a master, a watcher's gate opens, and its dependants start."""
import os

import brokers
import graph
import node_state
import plain_json
import units
from node_state import RUNNING, STOPPED, WAITING
from timeline import NEVER, replay

# Seconds from power-on until a service is started by the init system; the first prefix that fits.
BOOT_SECONDS = (
    ("ssh", 0), ("cron", 1), ("memcached", 3), ("nginx", 3), ("rabbitmq", 3), ("libvirt", 4), ("ovs-watcher", 4), ("asd-watcher", 4), ("ovs-arakoon", 8),
    ("alba-", 10), ("asd-", 10), ("ovs-", 15),
)
ELECTION_SECONDS = 5
# A service loses these marks when its node goes down.
MARKS = units.DUE + ("held", "bounced", "reason", "stale", "byHand", "pidFileLeft", "triesLeft")


def brought_up_to_now():
    """Applies all due events under the cluster's lock, saves the state and returns it."""
    with node_state.Lock():
        found = Clock(node_state.read_json(graph.path()))
        if not found.is_current():
            found.advance()
            found.write()
        return found


class Clock(units.Units):
    def __init__(self, saved):
        super().__init__(saved)
        self._before = {}

    # Bringing it up to now

    def advance(self):
        self._remember()
        seen = node_state.signatures()
        now = node_state.now()
        self.at = min(self.at, now)
        for node in node_state.nodes():
            # A node that is new in graph.json has been up for long.
            self.saved["nodes"].setdefault(node, {"up": True, "bootedAt": None, "last": 0})
        due = replay(self, seen, now)
        self.saved["next"] = None if due == NEVER else due

    def _remember(self):
        """Keeps a copy of each node's services, so that write() can skip unchanged files."""
        self._before = {node: plain_json.dumps(self.entries(node)) for node in node_state.nodes()}

    def write(self):
        self.saved["at"] = self.at
        for node, before in self._before.items():
            if plain_json.dumps(self.entries(node)) != before:
                node_state.write_json(os.path.join(node_state.node_dir(node), "services.json"), self.entries(node))
        node_state.write_json(graph.path(), self.saved)

    def power_events(self, node, now):
        """Returns the new events in a node's power.json: orderly stop, power off and boot."""
        known = self.saved["nodes"][node]
        power = node_state.power(node)
        changed = node_state.changed_at(node, "power.json", now)
        stops = power.get("stopsAt")
        if stops is None and isinstance(power.get("goingDownAt"), (int, float)):
            stops = power.get("startsAt") or min(changed, power["goingDownAt"])
        times = [(stops, self._stop_node), (power.get("offAt"), self._cut_node), (power.get("bootedAt"), self._boot_node)]
        found = sorted(((moment, act) for moment, act in times if isinstance(moment, (int, float)) and moment > known["last"]), key=lambda each: each[0])
        is_on = power.get("power") == "on"
        runs = found[-1][1] == self._boot_node if found else known["up"]
        is_stopping = found[-1][1] == self._stop_node if found else known.get("stopping", False)
        # Somebody wrote the file without saying when.
        if is_on != (runs or is_stopping):
            found.append((max(changed, known["last"]), self._boot_node if is_on else self._cut_node))
        return [(max(moment, self.at), lambda moment=moment, act=act: act(node, moment)) for moment, act in found]

    def faults_changed(self, node):
        before = self.saved["faults"].get(node, {})
        switched = {}
        for name, parameters in node_state.faults(node).items():
            if parameters is None or parameters is False:
                continue
            parameters = parameters if isinstance(parameters, dict) else {}
            known = before.get(name)
            switched[name] = known if known is not None and known["parameters"] == parameters else {"since": self.at, "parameters": parameters}
        self.saved["faults"][node] = switched
        if not self.is_up(node):
            return
        for name, fault in switched.items():
            if before.get(name) is not fault:
                self._fault_strikes(node, name, fault["parameters"])

    def _fault_strikes(self, node, name, parameters):
        """Applies a fault that strikes once. Switching the fault off does not repair the damage."""
        if name == "service-stopped":
            service = parameters.get("service", "nginx")
            if self.state(node, service) in (RUNNING, WAITING):
                self.stop(node, service)
                if parameters.get("how") == "killed":
                    self.entries(node)[service]["pidFileLeft"] = True
        elif name == "scrub-proxy-left":
            self.entries(node)[units.SCRUB_PROXY] = {"state": node_state.FAILED, "manager": node_state.definition(node)["init"], "pid": 0, "since": self.at}
        elif name == "vpool-without-alba":
            for service in list(self.entries(node)):
                if service.startswith("ovs-albaproxy_") and node_state.matches(parameters.get("vpool"), service.split("_")[1]):
                    del self.entries(node)[service]
        elif name == "dead-dependants":
            for service in units.LEFT_DEAD:
                if self.state(node, service) == RUNNING:
                    self.stop(node, service)
        elif name == "arakoon-gave-up":
            for service in list(self.entries(node)):
                if self.gives_up(node, service) and self.state(node, service) in (RUNNING, WAITING):
                    self.respawned_too_fast(node, service)
        elif name == "stale-fuse":
            for vpool in node_state.definition(node).get("vpools", []):
                if node_state.matches(parameters.get("vpool"), vpool) and self.is_mounted(node, vpool):
                    self.entries(node)["ovs-volumedriver_" + vpool]["stale"] = True

    # A node's power

    def _stop_node(self, node, moment):
        """Stops a node's services and guests at the start of an orderly shutdown."""
        known = self.saved["nodes"][node]
        known["last"] = moment
        if not known["up"]:
            return
        for name in self.entries(node):
            if self.state(node, name) in (RUNNING, WAITING):
                self.stop(node, name)
            self._forget_marks(node, name)
        self._end_guests(node, lost=False)
        known.update({"up": False, "stopping": True})

    def _cut_node(self, node, moment):
        known = self.saved["nodes"][node]
        known["last"] = moment
        known.pop("stopping", None)
        if not known["up"]:
            return
        for name, entry in self.entries(node).items():
            if name == brokers.NAME and entry["state"] in (RUNNING, WAITING):
                self.brokers.leave(node, self.at, cut=True)
            entry.update({"state": STOPPED, "since": self.at})
            self._forget_marks(node, name)
        self._end_guests(node, lost=True)
        known["up"] = False

    def _boot_node(self, node, moment):
        known = self.saved["nodes"][node]
        known.update({"up": True, "bootedAt": self.at, "last": moment})
        known.pop("stopping", None)
        for name, entry in self.entries(node).items():
            entry["state"] = STOPPED
            if self.watcher_of(node, name) is None and not self.comes_with_volumedriver(name):
                seconds = next((seconds for prefix, seconds in BOOT_SECONDS if name.startswith(prefix)), 5)
                entry["startsAt"] = self.at + node_state.imposed(seconds)

    def _forget_marks(self, node, name):
        entry = self.entries(node)[name]
        for mark in MARKS:
            entry.pop(mark, None)

    def _end_guests(self, node, lost):
        from domains import Domains

        with Domains(node) as domains:
            domains.host_goes(self.at, lost)

    # The clock

    def settle(self):
        """Applies all events that are due at this moment. Returns the time of the next one."""
        changed = True
        while changed:
            changed = False
            for database in self._databases():
                changed = self._elect(database) or changed
            for node in node_state.nodes():
                if self.is_up(node):
                    for name in list(self.entries(node)):
                        changed = self.step(node, name) or changed
        due = NEVER
        for node in node_state.nodes():
            for entry in self.entries(node).values():
                for mark in units.DUE:
                    due = min(due, entry.get(mark, NEVER))
        for record in self.saved["arakoon"].values():
            due = min(due, record.get("electsAt") or NEVER)
        return due

    def _databases(self):
        return sorted({name[len("ovs-arakoon-"):] for master in node_state.nodes("master") for name in self.entries(master) if name.startswith("ovs-arakoon-")})

    def _elect(self, database):
        alive = self.arakoon_alive(database)
        majority = len(alive) * 2 > len(self.arakoon_nodes(database))
        record = self.saved["arakoon"].get(database)
        if record is None:
            # Seen for the first time: it has been leading for long.
            self.saved["arakoon"][database] = {"master": alive[0] if majority else None, "electsAt": None}
            return True
        if majority and record["master"] in alive:
            return False
        if not majority:
            changed = record["master"] is not None or record["electsAt"] is not None
            record.update({"master": None, "electsAt": None})
            return changed
        if record["electsAt"] is None:
            record.update({"master": None, "electsAt": self.at + node_state.imposed(ELECTION_SECONDS)})
            return True
        if record["electsAt"] <= self.at:
            record.update({"master": alive[0], "electsAt": None})
            return True
        return False

    def by_hand(self, work):
        """Calls `work`, applies its immediate consequences and saves. The caller holds the lock."""
        self._remember()
        self.at = max(self.at, node_state.now())
        work()
        due = self.settle()
        self.saved["next"] = None if due == NEVER else min(due, self.saved["next"] or NEVER)
        self.write()
