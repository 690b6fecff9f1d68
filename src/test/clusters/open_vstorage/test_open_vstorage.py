"""The runbooks of Open vStorage. README.md says what each test shows, and which parts are stand-ins."""
import json
import math
import time
from collections.abc import Sequence
from itertools import pairwise

from harness import REBOOTED_ONCE, ClusterTest, Node, Power, power_off, wait_for, witness

from . import framework, guests
from .cluster import GUESTS, WATCHED, Harbour, faults


class OpenVStorage(ClusterTest):
    def setUp(self) -> None:
        self.cluster = self.use(Harbour)
        self.nodes = self.cluster.nodes
        self.since = time.time()

    def start_from(self, on: bool) -> None:
        """Shutdown and restart hand the environment to each other, but each test can also run alone."""
        if bool(self.cluster.nodes_on()) != on:
            self.start("open-vstorage-restart" if on else "open-vstorage-shutdown").finish()
            self.since = time.time()

    def test_health(self) -> None:
        self.cluster.extra.run("systemctl stop ovs-workers")

        run = self.start("open-vstorage-health-check")
        run.finish()

        self.assertIn("healthy", run.detail()["run"]["ending"])
        self.assert_power(self.nodes, self.since, [])
        self.judge_service()

    def test_shutdown(self) -> None:
        self.start("open-vstorage-shutdown").finish()

        self.assert_power(self.nodes, self.since, [Power.HALTED])
        self.judge_flush(self.nodes)
        for earlier, later in pairwise([self.cluster.extra, *sorted(self.cluster.masters, key=self.stopped_at)]):
            assert earlier.power_log[-1].time < self.stopped_at(later), f"{later} began to stop before {earlier} was off"

    def test_restart(self) -> None:
        self.start_from(on=False)

        self.start("open-vstorage-restart").finish()

        self.assert_power(self.nodes, self.since, [Power.ON])
        self.judge_service()

    def test_roll(self) -> None:
        self.start_from(on=True)

        self.start("open-vstorage-rolling-reboot").finish()

        self.assert_power(self.nodes, self.since, REBOOTED_ONCE)
        self.judge_majority()
        self.judge_flush(self.nodes)
        self.judge_service()

    def test_stop(self) -> None:
        self.start_from(on=True)
        self.spoil()
        tug = self.cluster.node("tug")

        self.start("open-vstorage-stop-server", node="tug").finish()
        self.start("open-vstorage-stop-server", node="crane").finish_or_refuse()

        self.assert_power([tug], self.since, [Power.HALTED])
        self.assert_power(set(self.nodes) - {tug}, self.since, [])
        self.judge_flush([tug])
        self.judge_service()

    def test_node_away(self) -> None:
        tug = self.cluster.node("tug")
        others = [node for node in self.nodes if node is not tug]
        self.start_from(on=True)
        self.start("open-vstorage-stop-server", node="tug").finish()
        self.since = time.time()

        self.start("open-vstorage-shutdown").finish()
        self.judge_flush(others)
        self.start("open-vstorage-restart").finish()

        self.assert_power([tug], self.since, [])
        self.judge_service()

        self.start("open-vstorage-restart").finish()

        self.assert_power([tug], self.since, [Power.ON])
        self.assert_power(others, self.since, [Power.HALTED, Power.ON])
        self.judge_service()

    def test_defined_anew(self) -> None:
        """While their node is off, web01 is defined anew, and the disk of db01 is given to a guest with another name."""
        lighter, pilot = self.cluster.extra, self.cluster.node("pilot")
        self.start_from(on=True)
        self.start("open-vstorage-stop-server", node="lighter").finish()
        copies = {"web01": "web01", "rescue": "db01"}
        for name, disk in copies.items():
            guests.define(pilot, name, disk)
            pilot.run(f"virsh start {name}")

        run = self.start("open-vstorage-restart")
        warnings = " ".join(run.findings("needs consent"))
        self.assertEqual(run.follow(may_ask=["Task_ResolveFailure"]), "asks")

        for name, disk in copies.items():
            self.assertIn(f"{name} runs on pilot with the same disk {framework.MOUNT}/{disk}.raw", warnings)
        self.assertEqual(guests.running(lighter), set(), "the guests that run twice")

        for name, disk in copies.items():
            pilot.run(f"virsh destroy {name} && virsh undefine {name}")
            pilot.disk.path(f"{framework.DATA}/{disk}.raw").unlink()
        run.answer(run.questions()[0], "retry")
        run.follow()

        self.judge_service()

    def test_careless(self) -> None:
        """Stops the guests, and then presses all power buttons at once."""
        self.start_from(on=True)

        def stop_guests(node: Node) -> bool:
            node.run("virsh list --name | xargs --no-run-if-empty -n 1 virsh shutdown")
            return not guests.running(node)
        for node in self.nodes:
            wait_for(f"the guests of {node} to stop", lambda: stop_guests(node))
        power_off(*self.nodes)

        with self.must_fail("went down with unflushed volumes"):
            self.judge_flush([self.cluster.extra])
        with self.must_fail("fewer than two masters"):
            self.judge_majority()

    def stopped_at(self, node: Node) -> float:
        """When the node began to shut down."""
        return min(event.time for event in witness.events(node, since=self.since) if event.text in ("ssh stops", "host stops"))

    def judge_flush(self, stopped: Sequence[Node]) -> None:
        """Each volume needs a snapshot that is younger than the last write of the node's guests, and has reached the backend."""
        for node in stopped:
            writes = [guests.last_write(node, name) for name in GUESTS[node.name]]
            assert all(write > self.since for write in writes), f"a guest on {node} was not shut down cleanly"
            snapshots = json.loads(node.disk.read(framework.SNAPSHOTS))
            flushed = {each["volume"] for each in snapshots
                       if max(writes, default=self.since) < each["taken_at"]
                       and each["uploaded_at"] <= min(each["deleted_at"] or math.inf, self.stopped_at(node))}
            unflushed = set(framework.volumes(node)) - flushed
            assert not unflushed, f"{node} went down with unflushed volumes: {sorted(unflushed)}"
            self.judge_leftovers(node)

    def judge_leftovers(self, node: Node) -> None:
        snapshots = {each["name"] for each in json.loads(node.disk.read(framework.SNAPSHOTS)) if not each["deleted_at"]}
        files = {file.stem for file in node.disk.path(framework.DATA).iterdir()} - GUESTS[node.name] - {"spare", guests.CD}
        assert not snapshots | files, f"snapshots or test files are left on {node}: {snapshots | files}"

    def judge_majority(self) -> None:
        events = sorted((event, node.name) for node in self.cluster.masters for event in witness.events(node, since=self.since))
        for service in WATCHED:
            down = set()
            for event, node in events:
                if event.text == f"{service} stops":
                    down.add(node)
                elif event.text == f"{service} up":
                    down.discard(node)
                assert len(down) < 2, f"fewer than two masters ran {service}: it was down on {sorted(down)}"

    def judge_service(self) -> None:
        for node in self.cluster.nodes_on():
            self.assertEqual(faults(node), [], f"what does not work on {node}")
            self.assertEqual(guests.running(node), GUESTS[node.name], f"the guests that run on {node}")
            self.judge_leftovers(node)
        self.assertEqual(self.cluster.brokers(), {node.name for node in self.cluster.masters if node.is_on()}, "RabbitMQ's members")
