"""The state of systemd hosts: their power and their units. Each stack adds its rules in a subclass.

state/hosts.json holds it. Nothing runs in the background: each look applies the events that were due since the last one. Seconds are the
lab's, at its pace.

Effects (node_state.effect):
    service started, service stopped                             the unit, when somebody asked for it
"""
import node_state
from timeline import NEVER, replay

RUNNING, STOPPING, STOPPED, FAILED = "running", "stopping", "stopped", "failed"
UP_SECONDS = 86400
# Shown processes have numbers that no process of the machine can have: a shell's own `kill` must not meet a stranger.
FIRST_PID = 4200000
MAIN_TARGET = "multi-user.target"
# How long a unit that a fault has broken runs before it crashes.
CRASH_SECONDS = 2


def path():
    return node_state.state_path("hosts.json")


def begin(moment, unit_names):
    """Returns the saved state of hosts that have been running for a long time. `unit_names` gives the units of a host."""
    units, pid = {}, FIRST_PID
    for node in node_state.nodes():
        units[node] = {}
        for name in unit_names(node):
            pid += 1
            units[node][name] = {"state": RUNNING, "since": moment - UP_SECONDS, "pid": pid}
    return {
        "at": moment, "next": None, "seen": {}, "faults": {}, "lastPid": pid, "units": units,
        "nodes": {node: {"up": True, "bootedAt": None, "last": 0} for node in node_state.nodes()},
    }


class Hosts:
    # From the boot of a host until a unit is started; the first prefix that fits.
    BOOT_SECONDS = (("", 2),)
    # How often a unit may start in how many seconds, whoever starts it; the first prefix that fits.
    START_LIMITS = (("", (5, 10)),)

    def __init__(self, saved):
        self.saved = saved
        self.at = node_state.now()
        self.dues = []

    @classmethod
    def look(cls):
        found = cls(node_state.read_json(path()))
        if not found.is_current():
            cls.act(lambda now: None)
            found = cls(node_state.read_json(path()))
        return found

    @classmethod
    def act(cls, work):
        """Calls `work` with the current state, under the lock, and saves the consequences. Returns the result of `work`."""
        with node_state.Lock():
            found = cls(node_state.read_json(path()))
            found.advance()
            answer = work(found)
            found.saved["next"] = min(found.saved["next"] or NEVER, found.settle())
            found.write()
            return answer

    def is_current(self):
        due = self.saved["next"]
        return self.saved["seen"] == node_state.signatures() and (due is None or self.at < due)

    def write(self):
        if self.saved["next"] == NEVER:
            self.saved["next"] = None
        node_state.write_json(path(), self.saved)

    def node(self, name):
        return self.saved["nodes"][name]

    def unit(self, node, name):
        return self.saved["units"][node][name]

    def fault(self, node, name):
        """Returns the parameters of a fault, or None if it is off."""
        return self.saved["faults"].get(node, {}).get(name)

    # The clock

    def is_due(self, moment):
        """Whether a moment has come. A future moment is remembered as a timer."""
        if moment > self.at:
            self.dues.append(moment)
        return moment <= self.at

    def reached(self, since, seconds):
        return self.is_due(since + node_state.imposed(seconds))

    def advance(self):
        now, self.at = node_state.now(), self.saved["at"]
        due = replay(self, node_state.signatures(), now)
        self.saved.update({"at": now, "next": due})

    def faults_changed(self, node):
        self.saved["faults"][node] = node_state.faults(node)

    def settle(self):
        """Applies all events that are due at this moment. Returns the time of the next one."""
        self.dues = []
        while self.step():
            self.dues = []
        return min(self.dues, default=NEVER)

    def step(self):
        """Applies one change that is due. Returns whether there was one."""
        return any(self._unit_step(node, name, entry) for node, units in self.saved["units"].items() for name, entry in units.items())

    # Power

    def power_events(self, node, now):
        """Returns the new events in a node's power.json: orderly stop, power off and boot."""
        known = self.node(node)
        power = node_state.power(node)
        times = ((power.get("stopsAt"), self._shut_down), (power.get("offAt"), self._cut), (power.get("bootedAt"), self._boot))
        found = [(moment, what) for moment, what in times if isinstance(moment, (int, float)) and moment > known["last"]]
        is_on = power.get("power") == "on"
        if not found and is_on != known["up"]:
            # Somebody wrote the file without saying when.
            found = [(max(node_state.changed_at(node, "power.json", now), known["last"]), self._boot if is_on else self._cut)]
        return [(max(moment, self.at), lambda moment=moment, what=what: what(node, moment)) for moment, what in found]

    def _shut_down(self, node, moment):
        self.node(node)["last"] = moment
        for name in reversed(list(self.saved["units"][node])):
            self.end(node, name, in_order=True)

    def _cut(self, node, moment):
        self.node(node).update({"last": moment, "up": False})
        for name in self.saved["units"][node]:
            self.end(node, name, in_order=False)

    def _boot(self, node, moment):
        self.node(node).update({"last": moment, "up": True, "bootedAt": self.at, "stoppedTargets": []})
        for name, entry in self.saved["units"][node].items():
            entry.update({"state": STOPPED, "starts": []})
            if not entry.get("disabled"):
                entry["startsAt"] = self.at + node_state.imposed(by_prefix(self.BOOT_SECONDS, name))

    # Targets

    def target_of(self, name):
        """Returns the target that wants a unit or another target."""
        return MAIN_TARGET

    def targets(self, node):
        found = [self.target_of(name) for name in self.saved["units"][node]]
        for target in found:
            if target != MAIN_TARGET:
                found.append(self.target_of(target))
        return sorted(set(found))

    def members(self, node, target):
        return [name for name in [*self.targets(node), *self.saved["units"][node]] if name != target and self.target_of(name) == target]

    def wanted_by(self, node, target):
        return [name for name in self.members(node, target) if not self.saved["units"][node].get(name, {}).get("disabled")]

    def is_active_target(self, node, target):
        return target not in self.node(node).get("stoppedTargets", [])

    def activate(self, node, target):
        """Activates a target, and returns the services that start with it. systemd does not reach through an active target."""
        self.node(node)["stoppedTargets"] = [each for each in self.node(node).get("stoppedTargets", []) if each != target]
        found = []
        for name in self.wanted_by(node, target):
            if not name.endswith(".target"):
                found.append(name)
            elif not self.is_active_target(node, name):
                found += self.activate(node, name)
        return found

    def deactivate(self, node, target):
        """Deactivates a target, and returns the services that are part of it. Nothing is part of the main target."""
        if self.is_active_target(node, target):
            self.node(node).setdefault("stoppedTargets", []).append(target)
        found = []
        for name in self.members(node, target) if target != MAIN_TARGET else []:
            found += self.deactivate(node, name) if name.endswith(".target") else [name]
        return found

    # Units

    def is_running(self, node, name):
        return self.unit(node, name)["state"] == RUNNING

    def start(self, node, name):
        """Starts a unit. Returns whether it runs afterwards."""
        entry = self.unit(node, name)
        entry.pop("startsAt", None)
        if entry["state"] == RUNNING:
            return True
        most, seconds = by_prefix(self.START_LIMITS, name)
        entry["starts"] = [moment for moment in entry.get("starts", []) if self.at - moment < node_state.imposed(seconds)]
        if len(entry["starts"]) >= most:
            entry.update({"state": FAILED, "since": self.at})
            return False
        entry["starts"].append(self.at)
        self.saved["lastPid"] += 1
        entry.update({"state": RUNNING, "since": self.at, "pid": self.saved["lastPid"], "broken": self.is_broken(node, name)})
        return True

    def crash(self, node, name):
        """Ends a unit's process, which systemd starts again up to the unit's limit."""
        self.end(node, name, in_order=False)
        self.start(node, name)

    def add_unit(self, node, name):
        self.saved["units"][node][name] = {"state": STOPPED, "since": self.at, "pid": 0}
        if self.node(node)["up"]:
            self.start(node, name)

    def begin_stop(self, node, name):
        entry = self.unit(node, name)
        entry.pop("startsAt", None)
        if entry["state"] == RUNNING:
            entry.update({"state": STOPPING, "endsAt": self.at + node_state.imposed(self.stop_seconds(name))})

    def end(self, node, name, in_order):
        entry = self.unit(node, name)
        entry.pop("startsAt", None)
        if entry["state"] in (RUNNING, STOPPING):
            entry.update({"state": STOPPED, "since": self.at, "inOrder": in_order})

    def stop_seconds(self, name):
        return 0.3

    def process(self, name):
        """Returns the user and the command line of a unit's process; None if it has no process."""
        return "root", ["/usr/bin/" + name]

    def is_broken(self, node, name):
        """Whether a fault makes the unit crash soon after each start. `systemctl start` succeeds all the same."""
        return False

    def _unit_step(self, node, name, entry):
        if entry["state"] == STOPPING and self.is_due(entry["endsAt"]):
            self.end(node, name, in_order=True)
            return True
        if "startsAt" in entry and self.is_due(entry["startsAt"]):
            self.start(node, name)
            return True
        if not entry.get("broken"):
            return False
        if not self.is_broken(node, name):
            # The end of the fault stands for a repair, which includes a start.
            entry.update({"broken": False, "starts": []})
            if self.node(node)["up"] and entry["state"] == FAILED:
                self.start(node, name)
            return True
        if entry["state"] == RUNNING and self.reached(entry["since"], CRASH_SECONDS):
            self.crash(node, name)
            return True
        return False


def by_prefix(table, name):
    return next(value for prefix, value in table if name.startswith(prefix))
