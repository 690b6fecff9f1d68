"""Judges a procedure by the hosts' power, logs and data, by the load balancer, and by the client."""
import time
from collections.abc import Sequence
from itertools import chain, pairwise

from harness import REBOOTED_ONCE, ClusterTest, Node, Power, witness

from .cluster import LOCAL_SETTING, WebHosts, stored


class HostsTest(ClusterTest):
    def setUp(self) -> None:
        self.cluster = self.use(WebHosts)
        self.nodes = self.cluster.nodes
        self.since = time.time()

    def judge_service(self) -> None:
        for node in self.nodes:
            assert node.attempt("redis-cli ping").code == 0, f"the application does not run on {node}"
        self.cluster.writer.assert_none_lost(lambda: chain(*map(stored, self.nodes)))
        assert not self.cluster.drained(), f"the load balancer still avoids {self.cluster.drained()}"
        self.cluster.writer.assert_writes()
        for node in self.nodes:
            notes = [event.text for event in witness.events(node, since=self.since)]
            assert "ledger stops while the host is stopping" not in notes, f"{node} went down with its application running"
            assert notes.count("dpkg begins") == notes.count("dpkg ends") + notes.count("dpkg fails"), f"dpkg was killed on {node}"

    def judge_reboots(self, rebooted: Sequence[Node]) -> None:
        self.judge_restarts(rebooted, REBOOTED_ONCE)

    def judge_restarts(self, restarted: Sequence[Node], power: Sequence[Power]) -> None:
        self.assert_power(restarted, self.since, power)
        self.assert_power(set(self.nodes) - set(restarted), self.since, [])
        self.judge_service()
        attempts = [event.text for event in witness.events(self.cluster.gate, self.cluster.writer.log, self.since)]
        assert "failed" not in attempts, f"{attempts.count('failed')} requests of the client have failed"
        assert all(map(self._outage, restarted)), "the application has not restarted on each host"
        for earlier, later in pairwise(restarted):
            assert self._outage(earlier)[-1] < self._outage(later)[0], f"{later} stopped before {earlier} was back"

    def seconds_out_of_service(self, node: Node) -> float:
        outage = self._outage(node)
        return outage[-1] - outage[0]

    def _outage(self, node: Node) -> list[float]:
        return [event.time for event in witness.events(node, since=self.since) if event.text.startswith("ledger")]

    def judge_patch(self, patched: Sequence[Node]) -> None:
        self.assertEqual(list(filter(self.cluster.is_patched, self.nodes)), list(patched), "the hosts with the update")
        for node in patched:
            assert LOCAL_SETTING in node.disk.lines("/etc/ledger.conf"), f"{node} has lost its edited configuration"
            assert not node.disk.path("/run/reboot-required").exists(), f"{node} has not booted since its patch"

    def judge_off(self) -> None:
        self.assert_power(self.nodes, self.since, [Power.HALTED])

    def judge_restart(self) -> None:
        self.assert_power(self.nodes, self.since, [Power.HALTED, Power.ON])
        self.judge_service()
