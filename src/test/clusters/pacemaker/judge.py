"""Judges a procedure by the cluster, the hosts' logs, their power and the client. It never asks Quiesce."""
import re
import time
from collections.abc import Callable, Iterable, Iterator
from itertools import chain, pairwise

from harness import REBOOTED_ONCE, Baseline, HarnessError, Node, Power, witness

from .cluster import Meadow, pacemaker_log

Procedure = Callable[[], object]
LEAVES = r"(host|corosync|pacemaker|pump|ledger|till) stops"
MAX_PAUSE_SECONDS = 60


class Judge:
    """Remembers the cluster as it is now. A spare node is in the operator's standby, and must stay there."""

    def __init__(self, cluster: Meadow, spare: Node | None = None) -> None:
        self.cluster, self.spare = cluster, spare
        self.before, self.busy, self.since = Baseline(cluster.state), cluster.busy_node(), time.time()

    def roll(self, procedure: Procedure, ended_at: Callable[[], float]) -> None:
        procedure()
        self._verdict(self._power(REBOOTED_ONCE), self._turns(ended_at()), self._whole())
        self._assert_data()
        self.cluster.writer.assert_no_pause(self.since, longer_than=MAX_PAUSE_SECONDS)

    def refusal(self, procedure: Procedure) -> None:
        procedure()
        # A reboot that was ordered at the last moment has left no note yet.
        stopping = [node for node in self.cluster.nodes_on() if "stopping" in node.attempt("systemctl is-system-running").out]
        assert not self.stops() and not stopping, f"it should have been refused: {self.stops() or stopping}"
        self._assert_data()
        self._verdict(self.before.differences(), self._power([]))
        assert not self.stops() and self.cluster.holders() == [self.busy], f"{self.busy} no longer runs the service alone: {self.stops()}"

    def shutdown(self, procedure: Procedure) -> None:
        for node in self.cluster.idle_nodes():
            witness.stop_late(node, "pacemaker")
        procedure()
        self._verdict(self._power([Power.HALTED]), self._stopped_in_place())

    def restart(self, procedure: Procedure) -> None:
        procedure()
        self.in_service([Power.HALTED, Power.ON])

    def in_service(self, power: list[Power]) -> None:
        self._verdict(self._power(power), self._whole())
        self._assert_data()

    def stops(self) -> list[str]:
        return [f"{note.text} on {node}" for node in self.cluster.nodes for note in witness.events(node, since=self.since)
                if re.search(LEAVES, note.text)]

    def fenced(self) -> set[str]:
        lines = [line for node in self.cluster.nodes for line in pacemaker_log(node, "Requesting fencing") if line.time > self.since]
        return {name for line in lines for name in re.findall(r"node (\w+)", line.text)}

    def _verdict(self, *objections: Iterable[str]) -> None:
        found = list(chain(*objections, self._harm()))
        assert not found, "; ".join(found)

    def _first(self, node: Node, pattern: str) -> float | None:
        return witness.first(witness.events(node), pattern, self.since)

    def _harm(self) -> Iterator[str]:
        yield from (f"{name} was fenced" for name in self.fenced())
        for earlier, later in pairwise(self.cluster.spans(self.since)):
            if later.start < earlier.end:
                yield f"the service ran twice, on {earlier.node} and {later.node}"
        if self.spare and self._first(self.spare, "(pump|till) up"):
            yield f"resources were started on {self.spare}"

    def _power(self, expected: list[Power]) -> Iterator[str]:
        for node in self.cluster.nodes:
            if (found := node.power_since(self.since)) != expected:
                yield f"the power log of {node} has {[kind.value for kind in found]} instead of {[kind.value for kind in expected]}"

    def _turns(self, ended: float) -> Iterator[str]:
        began = {node: self._first(node, LEAVES) or ended for node in self.cluster.nodes}
        order = sorted(began, key=began.__getitem__)
        if order[-1] != self.busy:
            yield f"{self.busy} ran the service, but did not go last: {order}"
        for node, next_began in zip(order, [*(began[node] for node in order[1:]), ended]):
            booted = node.power_log[-1].time
            if node == self.spare:
                back = witness.first(pacemaker_log(node, "State transition"), "-> S_(NOT_DC|IDLE)", booted)
            else:
                back = witness.first(witness.events(node), f"{self.cluster.clone} up", booted)
            if not back or back > next_began:
                yield f"the procedure went on before {node} was back"
            down = self._first(node, "host stops") or 0
            if not any(span.start < down < span.end and span.node != node for span in self.cluster.spans()):
                yield f"{node} went down before the service ran on another host"

    def _stopped_in_place(self) -> Iterator[str]:
        for node in self.cluster.nodes:
            # An attempt counts too: a host that is going down takes the address, but its systemd starts no service.
            attempt = f"(start operation for (address|till)|promote operation for ledger) on {node}"
            if self._first(node, "till up") or witness.first(pacemaker_log(node, "operation for"), attempt, self.since):
                yield f"on the way down the service was moved to {node}"
        if not self._first(self.busy, "till stopped"):
            yield f"the service was not stopped in order on {self.busy}"

    def _whole(self) -> Iterator[str]:
        try:
            yield from self.cluster.faults(self.spare)
            yield from self.before.differences()
        except HarnessError as error:
            yield f"the cluster is not whole: {error}"

    def _assert_data(self) -> None:
        self.cluster.writer.assert_writes()
        self.cluster.writer.assert_none_lost(lambda: {int(line) for node in self.cluster.nodes for line in node.disk.lines("/var/lib/till")})
        self._verdict()
