"""The smallest stack: two plain hosts. It tests the harness from end to end, and is the pattern for a new stack."""
import time
from collections.abc import Callable

from harness import REBOOTED_ONCE, Cluster, ClusterTest, Power, witness
from harness.machine import FILES


class Pair(Cluster):
    stack = "hosts"

    def install(self) -> None:
        self.add_node("ash", power="redfish-session")
        self.add_node("elm", power="ipmi", sudo=True, port=2222)
        for node in self.nodes:
            witness.watch(node, "ssh")
        self.boot()


class Example(ClusterTest):
    def setUp(self) -> None:
        self.cluster = self.use(Pair)

    def judge_roll(self, procedure: Callable[[], None]) -> None:
        since = time.time()

        procedure()

        self.assert_power(self.cluster.nodes, since, REBOOTED_ONCE)
        events = sorted(event for node in self.cluster.nodes for event in witness.events(node, since=since))
        self.assertEqual([event.text for event in events if "ssh" in event.text], ["ssh stops", "ssh up"] * 2, "both were down")
        self.assertLess(max(node.power_log[-1].time for node in self.cluster.nodes), self.ended_at(), "the last host was not back yet")

    def test_roll(self) -> None:
        self.judge_roll(self.start("hosts-rolling-reboot").finish)

    def test_roll_ansible(self) -> None:
        with self.must_pass():
            self.judge_roll(lambda: self.playbook(FILES / "roll.yml").finish())

    def test_roll_careless(self) -> None:
        def reboot_together() -> None:
            for node in self.cluster.nodes:
                node.run("systemctl stop ssh")
            for node in self.cluster.nodes:
                node.reboot()

        with self.must_fail("both were down"):
            self.judge_roll(reboot_together)

    def test_shutdown_and_restart(self) -> None:
        since = time.time()

        self.start("hosts-shutdown").finish()
        self.assert_power(self.cluster.nodes, since, [Power.HALTED])

        self.start("hosts-restart").finish()
        self.assert_power(self.cluster.nodes, since, [Power.HALTED, Power.ON])
