"""Whole runs on clusters that differ from the plain one."""
import time

from harness import witness

from .case import MeadowTest
from .cluster import Layout, Ledger
from .judge import Judge

CATCH_UP_SECONDS = 60
SLOW_BOOT_SECONDS = 120


class Promotable(MeadowTest):
    kind = Ledger
    layout = Layout(fencing=False)

    def test_primary_waits_for_a_copy(self) -> None:
        """The primary is on the last host of the inventory, so the order alone cannot save it."""
        self.cluster.move_service(self.cluster.nodes[-1])
        copies, judge = self.cluster.idle_nodes(), Judge(self.cluster)
        for node in copies:
            node.run("touch /var/lib/lagging")

        def have_lagged_long() -> bool:
            starts = [witness.first(witness.events(node), "ledger up", judge.since) for node in copies]
            return all(start and time.time() > start + CATCH_UP_SECONDS for start in starts)

        def roll() -> None:
            run = self.start("pacemaker-rolling-reboot")
            run.finish(until=have_lagged_long)
            self.assertEqual(witness.events(judge.busy, since=judge.since), [], "the primary went although no copy could be promoted")
            for node in copies:
                node.run("rm /var/lib/lagging")
            run.finish()

        judge.roll(roll, self.ended_at)

    def test_primary_goes_last(self) -> None:
        self.cluster.move_service(self.cluster.nodes[0])
        self.judge_roll(self.roll)

    def test_shutdown_and_restart(self) -> None:
        self.judge_off_and_on(self)


class LongNodeIds(MeadowTest):
    layout = Layout(long_ids=True)

    def test_refused(self) -> None:
        with self.one_node_off() as needed:
            self.judge_refusal(needed)


class Trouble(MeadowTest):
    layout = Layout(long_ids=True)

    def shutdown_warns_of(self, words: str) -> bool:
        return any(words in finding for finding in self.start("pacemaker-shutdown", plan_only=True).findings("needs consent"))

    def test_unmanaged_resource_is_in_the_plan(self) -> None:
        self.cluster.change("crm_resource --resource till --meta --set-parameter is-managed --parameter-value false")
        self.assertTrue(self.shutdown_warns_of("till (unmanaged)"))
        self.cluster.change("crm_resource --resource till --meta --delete-parameter is-managed")

    def test_service_that_starts_nowhere_else_comes_back(self) -> None:
        judge = Judge(self.cluster)
        with self.broken_elsewhere():
            run = self.start("pacemaker-reboot-host", node=judge.busy.name)
            self.assertEqual(run.follow(may_ask="anything"), "asks")
            (question,) = run.questions()
            self.assertIn("till is stopped", str(question))

            run.answer(question, "skip")
            run.follow()
            self.assertEqual(self.cluster.holders(), [judge.busy])
        judge.in_service([])

    def test_slow_node_is_not_fenced(self) -> None:
        """Its SSH answers long before its Corosync, and the cluster has no wait_for_all."""
        self.spoil()
        witness.start_late(self.cluster.nodes[-1], "corosync", "pacemaker", seconds=SLOW_BOOT_SECONDS)
        self.assertFalse(self.shutdown_warns_of("fenced"))

        judge = Judge(self.cluster)
        judge.shutdown(self.shutdown)
        judge.restart(lambda: self.start("pacemaker-restart").finish(until=judge.fenced))


class NotAtBoot(MeadowTest):
    layout = Layout(at_boot=False)

    def test_rolling_reboot(self) -> None:
        self.judge_roll(self.roll)

    def test_shutdown_and_restart(self) -> None:
        """The unit stays disabled, and the whole boot of one node is late."""
        self.spoil()
        witness.start_late(self.cluster.nodes[-1], "ssh", "corosync", "pacemaker", seconds=SLOW_BOOT_SECONDS)
        self.judge_off_and_on(self)


class TwoNodes(MeadowTest):
    layout = Layout(nodes=2)

    def test_rolling_reboot(self) -> None:
        self.judge_roll(self.roll)

    def test_shutdown_and_restart(self) -> None:
        self.judge_off_and_on(self)
