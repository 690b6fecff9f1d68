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
# systemd gives up a unit that fails so often.
MOST_STARTS = 3


def path():
    return node_state.state_path("hosts.json")


def begin(moment, unit_names):
    """Returns the saved state of hosts that have been running for a long time. `unit_names` gives the units of a host."""
    units, pid = {}, FIRST_PID
    for node in node_state.nodes():
        units[node] = {}
        for name in unit_names(node):
            pid += 1
            units[node][name] = {"state": RUNNING, "since": moment - UP_SECONDS, "pid": pid, "tries": 0}
    return {
        "at": moment, "next": None, "seen": {}, "faults": {}, "lastPid": pid, "units": units,
        "nodes": {node: {"up": True, "bootedAt": None, "last": 0} for node in node_state.nodes()},
    }


class Hosts:
    # From the boot of a host until a unit is started; the first prefix that fits.
    BOOT_SECONDS = (("", 2),)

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
        self.node(node).update({"last": moment, "up": True, "bootedAt": self.at})
        for name, entry in self.saved["units"][node].items():
            seconds = next(seconds for prefix, seconds in self.BOOT_SECONDS if name.startswith(prefix))
            entry.update({"state": STOPPED, "tries": 0, "startsAt": self.at + node_state.imposed(seconds)})

    # Units

    def is_running(self, node, name):
        return self.unit(node, name)["state"] == RUNNING

    def start(self, node, name):
        """Starts a unit. Returns whether it runs afterwards."""
        entry = self.unit(node, name)
        entry.pop("startsAt", None)
        if entry["state"] == RUNNING:
            return True
        if entry["tries"] >= MOST_STARTS:
            return False
        if self.is_broken(node, name):
            entry.update({"state": FAILED, "since": self.at, "tries": MOST_STARTS, "broken": True})
            return False
        self.saved["lastPid"] += 1
        entry.update({"state": RUNNING, "since": self.at, "pid": self.saved["lastPid"]})
        return True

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
        """Whether a fault keeps the unit from starting."""
        return False

    def _unit_step(self, node, name, entry):
        if entry["state"] == STOPPING and self.is_due(entry["endsAt"]):
            self.end(node, name, in_order=True)
            return True
        if "startsAt" in entry and self.is_due(entry["startsAt"]):
            self.start(node, name)
            return True
        if entry.get("broken") and not self.is_broken(node, name):
            # The end of the fault stands for a repair, which includes a start.
            del entry["broken"]
            entry["tries"] = 0
            return self.node(node)["up"] and self.start(node, name)
        return False
