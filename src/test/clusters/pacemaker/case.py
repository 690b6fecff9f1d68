"""What the tests of all layouts share."""
from collections.abc import Iterator
from contextlib import contextmanager

from harness import ClusterTest, Node, power_off

from .cluster import Layout, Meadow
from .judge import Judge, Procedure
from .procedures import ByHand, standby


class MeadowTest(ClusterTest):
    kind = Meadow
    layout = Layout()

    def setUp(self) -> None:
        self.cluster = self.use(self.kind, self.layout)

    def roll(self) -> None:
        self.start("pacemaker-rolling-reboot").finish()

    def shutdown(self) -> None:
        self.start("pacemaker-shutdown").finish()

    def restart(self) -> None:
        self.start("pacemaker-restart").finish()

    def judge_roll(self, procedure: Procedure, spare: Node | None = None) -> None:
        Judge(self.cluster, spare).roll(procedure, self.ended_at)

    def judge_off_and_on(self, who: "MeadowTest | ByHand", spare: Node | None = None) -> None:
        judge = Judge(self.cluster, spare)
        judge.shutdown(who.shutdown)
        judge.restart(who.restart)

    def judge_refusal(self, node: Node) -> None:
        judge = Judge(self.cluster)
        judge.refusal(lambda: self.start("pacemaker-reboot-host", node=node.name).finish_or_refuse(until=judge.stops))

    @contextmanager
    def one_node_off(self) -> Iterator[Node]:
        """Yields the other idle node, without which there is no quorum."""
        gone, needed = self.cluster.idle_nodes()
        power_off(gone)
        yield needed
        self.cluster.start()
        self.cluster.wait_until_whole()

    @contextmanager
    def operators_standby(self) -> Iterator[Node]:
        spare = self.cluster.idle_nodes()[0]
        self.cluster.change(f"{standby(spare)} --update on")
        yield spare
        self.cluster.change(f"{standby(spare)} --delete")

    @contextmanager
    def broken_elsewhere(self) -> Iterator[None]:
        """The service fails to start on the nodes that are idle now."""
        idle = self.cluster.idle_nodes()
        for node in idle:
            node.run("touch /etc/till-is-broken")
        yield
        for node in idle:
            node.run("rm /etc/till-is-broken; systemctl reset-failed")
        self.cluster.change("crm_resource --cleanup")
        self.cluster.wait_until_whole()
