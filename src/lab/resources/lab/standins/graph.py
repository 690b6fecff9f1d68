"""The services of all nodes, and the gates between them (field notes 1.6, 1.7, 3.3, 5.3, 7).

<node>/services.json holds each service with its state; state/graph.json the rest, and when the next thing is due. Nothing runs in
the background: when a reader finds new or due events, clock.py updates the files under the cluster's lock.
Most reads only compare a few timestamps.
"""
import os

import inferred
import node_state
from node_state import RUNNING
from timeline import SavedState

FRAMEWORK = "ovs-watcher-framework"
VOLUMEDRIVER = "ovs-watcher-volumedriver"
CONFIG = "ovs-watcher-config"
ASD = "asd-watcher"
WATCHERS = (FRAMEWORK, VOLUMEDRIVER, CONFIG, ASD)
# How long a member of Arakoon needs, once it runs, until it has what the master has.
CATCH_UP_SECONDS = 3
FRAMEWORK_DEPENDANTS = ("ovs-workers", "ovs-volumerouter-consumer", "ovs-scheduled-tasks", "ovs-webapp-api", "ovs-snmp")


def path():
    return node_state.state_path("graph.json")


def begin(moment):
    """Returns the saved state of a cluster that has been running for a long time."""
    return {
        "at": moment, "next": None, "seen": {}, "nodes": {node: {"up": True, "bootedAt": None, "last": 0} for node in node_state.nodes()},
        "arakoon": {}, "faults": {},
    }


class Graph(SavedState):
    def __init__(self, saved):
        super().__init__(saved if saved is not None else begin(node_state.now()))
        self._brokers = None
        self._entries = {}

    @property
    def brokers(self):
        """Loaded on first use, because most programs never ask about RabbitMQ."""
        if self._brokers is None:
            import brokers

            self._brokers = brokers.Brokers(self)
        return self._brokers

    # Reading

    def entries(self, node):
        if node not in self._entries:
            self._entries[node] = node_state.read_json(os.path.join(node_state.node_dir(node), "services.json"), {})
        return self._entries[node]

    def is_up(self, node):
        return self.saved["nodes"].get(node, {}).get("up", False)

    def booted_at(self, node):
        """Returns the time of the node's last boot; None if it has run since it was seeded."""
        return self.saved["nodes"].get(node, {}).get("bootedAt")

    def state(self, node, name):
        entry = self.entries(node).get(name)
        return None if entry is None else entry["state"]

    def is_running(self, node, name):
        return self.state(node, name) == RUNNING

    def arakoon_nodes(self, database):
        return [master for master in node_state.nodes("master") if "ovs-arakoon-" + database in self.entries(master)]

    def arakoon_alive(self, database):
        return [member for member in self.arakoon_nodes(database) if self.is_running(member, "ovs-arakoon-" + database)]

    def arakoon_master(self, database):
        """Returns the node that leads this database, or None. An election needs a strict majority and some seconds."""
        return self.saved["arakoon"].get(database, {}).get("master")

    def member_state(self, node, database):
        """Returns the state of the node's member in Arakoon's words; None if it does not run."""
        if not self.is_running(node, "ovs-arakoon-" + database):
            return None
        leader = self.arakoon_master(database)
        if leader is None:
            return "Wait_for_promises"
        if leader == node:
            return "Stable_master"
        since = self.entries(node)["ovs-arakoon-" + database].get("startedAt", 0)
        return "Slave_discovered_other_master" if node_state.now() < since + node_state.imposed(CATCH_UP_SECONDS) else "Slave_steady_state"

    def backend_share(self):
        """Returns the share of the backend's ASDs that run, 0 to 1."""
        found = [self.is_running(node, name) for node in node_state.nodes("backend") for name in self.entries(node) if name.startswith("alba-asd-")]
        return sum(found) / len(found) if found else 1.0

    def backend_answers(self):
        """Whether at least half of the backend runs. No volume starts with less."""
        return self.backend_share() >= 0.5

    def is_mounted(self, node, vpool):
        """Whether a vPool is mounted. A stale mount counts, though it does not answer."""
        broken = self.parameters(node, "vpool-not-mounted")
        if broken is not None and node_state.matches(broken.get("vpool"), vpool):
            return False
        return self.is_running(node, "ovs-volumedriver_" + vpool)

    def is_stale(self, node, vpool):
        return self.is_mounted(node, vpool) and self.entries(node)["ovs-volumedriver_" + vpool].get("stale", False)

    # Who waits for whom

    def watcher_of(self, node, name):
        """Returns the watcher that must run before the init system starts this service, or None."""
        if name in FRAMEWORK_DEPENDANTS:
            return FRAMEWORK
        if name.startswith(("ovs-volumedriver_", "ovs-dtl_")):
            return VOLUMEDRIVER
        if name.startswith(("ovs-albaproxy_", "ovs-alba-")) and node_state.has_store():
            return CONFIG
        if (name == "asd-manager" or name.startswith("alba-asd-")) and ASD in self.entries(node):
            return ASD
        return None

    def is_bound(self, name):
        """Whether the service stops with its watcher. Other dependants survive a restart of the watcher."""
        return name in FRAMEWORK_DEPENDANTS or name == "asd-manager"

    def comes_with_volumedriver(self, name):
        return name.startswith("ovs-albaproxy_") and not node_state.has_store()

    def volumedriver_of(self, node, proxy):
        vpool = proxy[len("ovs-albaproxy_"):]
        while vpool and "ovs-volumedriver_" + vpool not in self.entries(node):
            vpool = vpool.rpartition("_")[0]
        return "ovs-volumedriver_" + vpool

    def obstacle(self, watcher):
        """Returns the watcher's log line about its shut gate; None if the gate is open."""
        target = watcher[len("ovs-watcher-"):] if watcher != ASD else "config"
        if watcher == FRAMEWORK and not self._on_any_master("memcached"):
            return inferred.WATCHER_NO_MEMCACHED % target
        database = {FRAMEWORK: "ovsdb", VOLUMEDRIVER: "voldrv"}.get(watcher, "config" if node_state.has_store() else "ovsdb")
        if self.arakoon_master(database) is None:
            return "[%s]   Error during arakoon (%s) test: Could not determine the Arakoon master node" % (target, database)
        if watcher in (FRAMEWORK, VOLUMEDRIVER) and not any(self.brokers.runs(master) for master in node_state.nodes("master")):
            return "[%s]   No working rabbitMQ node could be found" % target
        return None

    def _on_any_master(self, name):
        return any(self.is_running(master, name) for master in node_state.nodes("master"))
