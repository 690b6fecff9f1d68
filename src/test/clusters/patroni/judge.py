"""Judges a procedure by etcd's history, PostgreSQL's logs, the hosts' power and the writing client."""
import json
import time
from collections.abc import Callable
from itertools import pairwise

from harness import REBOOTED_ONCE, Baseline, ClusterTest, Host, Power, say, witness

from .cluster import Orchard

MAX_PAUSE_SECONDS = 15
STOPS = r"(host|etcd|patroni) stops|received \w+ shutdown request"
Until = Callable[[], object]


class Judge:
    """Make it just before the procedure, because it remembers how the cluster was."""

    def __init__(self, test: ClusterTest, cluster: Orchard) -> None:
        self._test = test
        self.cluster = cluster
        self.leader = cluster.leader()
        self.before = Baseline(cluster.state)
        self._revision = cluster.revision()
        self.since = time.time()

    def _first(self, host: Host, pattern: str, after: float = 0) -> float:
        """Infinity stands for never."""
        return witness.first(self.cluster.events(host, self.since), pattern, after) or float("inf")

    def _promotions(self) -> list[tuple[float, str]]:
        return sorted((event.time, host.name) for host in self.cluster.members for event in self.cluster.events(host, self.since)
                      if "selected new timeline" in event.text)

    def _stopped(self) -> list[Host]:
        return [host for host in self.cluster.nodes if host.power_since(self.since) or self._first(host, STOPS) < time.time()]

    def whole(self) -> None:
        faults = self.cluster.faults()
        assert not faults, f"the cluster is not whole: {', '.join(faults)}"
        self.before.assert_same()
        self.cluster.writer.assert_writes(timeout=20)
        self.cluster.writer.assert_none_lost(self.cluster.rows)

    def roll(self, procedure: Callable[[], None]) -> None:
        procedure()

        ended = self._test.ended_at()
        self._test.assert_power(self.cluster.nodes, self.since, REBOOTED_ONCE)
        turns = sorted((self._first(host, STOPS), host.name) for host in self.cluster.nodes)
        for (went, name), (then, following) in pairwise([*turns, (ended, "the end")]):
            host = self.cluster.node(name)
            boot = host.power_log[-1].time
            back = max(self._first(host, "etcd up", boot), self._first(host, "started streaming WAL", boot) if host in self.cluster.members else 0)
            say(f"{host} began to stop at {went - self.since:.1f} s, booted at {boot - self.since:.1f} s, and was back at {back - self.since:.1f} s")
            assert back < then, f"{following} came before {host} was back"
        assert turns[-1][1] == self.leader.name, f"the leader {self.leader} did not go last"
        self.whole()
        self._one_switchover()
        self.cluster.writer.assert_no_pause(self.since, MAX_PAUSE_SECONDS)

    def restart_services(self, procedure: Callable[[], None]) -> None:
        procedure()

        self._test.assert_power(self.cluster.nodes, self.since, [])
        turns = sorted((self._first(host, "patroni stops"), host.name) for host in self.cluster.members)
        for (went, name), (then, following) in pairwise([*turns, (self._test.ended_at(), "the end")]):
            assert self._first(self.cluster.node(name), "started streaming WAL", went) < then, f"{following} came before {name} was back"
        assert turns[-1][1] == self.leader.name, f"the leader {self.leader} did not go last"
        self.whole()
        self._one_switchover()
        self.cluster.writer.assert_no_pause(self.since, MAX_PAUSE_SECONDS)

    def _one_switchover(self) -> None:
        leaders, asked = [self.leader.name], False
        for key, value in self.cluster.history(self._revision):
            if key == "failover":
                asked = json.loads(value or "{}").get("leader") == leaders[-1]
            if key == "leader" and value not in ("", leaders[-1]):
                assert asked, f"unplanned failover from {leaders[-1]} to {value}"
                leaders, asked = [*leaders, value], False
        assert len(leaders) == 2, f"there should be one switchover, but the leaders were {leaders}"
        promotions = self._promotions()
        self._test.assertEqual([name for _, name in promotions], [] if "standby_cluster" in self.cluster.dynamic_settings() else leaders[1:], "promotions")
        assert all(at < self._first(self.leader, "host stops") for at, _ in promotions), f"{self.leader} went down before the promotion"

    def refusal(self, procedure: Callable[[Until], None]) -> None:
        procedure(self._stopped)

        # A reboot that has just been sent needs a moment to show.
        time.sleep(3)
        assert not self._stopped(), f"it should have been refused, but {self._stopped()} stopped or started"
        self.before.assert_same()
        assert "config" not in dict(self.cluster.history(self._revision)), "the settings were changed for a while"
        assert self.cluster.leader() == self.leader, f"{self.leader} no longer leads"

    def shutdown(self, procedure: Callable[[], None]) -> None:
        for node in self.cluster.nodes:
            if node != self.leader:
                witness.stop_late(node, "etcd", "patroni")

        procedure()

        self._test.assert_power(self.cluster.nodes, self.since, [Power.HALTED])
        assert not self._promotions(), f"failover on the way down to {self._promotions()[0][1]}"
        for host in self.cluster.members:
            states = [event.text for event in self.cluster.events(host, self.since) if "LOG:  database system is" in event.text]
            assert states and "is shut down" in states[-1], f"PostgreSQL did not stop in order on {host}"

    def restart(self, procedure: Callable[[], None]) -> None:
        """It follows `shutdown`."""
        procedure()

        self.whole()
        self._test.assert_power(self.cluster.nodes, self.since, [Power.HALTED, Power.ON])
        for host in self.cluster.replicas():
            assert self._first(host, "started streaming WAL", host.power_log[-1].time) < self._test.ended_at(), f"the end came before {host} streamed"
        leaders = {name for _, name in self._promotions()} | {value for key, value in self.cluster.history(self._revision) if key == "leader"}
        assert leaders <= {"", self.leader.name}, f"{self.leader} led before, but since then {leaders - {''}} did"
