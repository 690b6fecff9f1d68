"""The plain cluster. The same judge sees the product, a careful procedure, a careless one, and the playbook."""
from collections.abc import Callable
from pathlib import Path

from harness import Host, power_off

from . import by_hand, case
from .cluster import PATRONICTL
from .judge import Judge, Until

PLAYBOOK = Path(__file__).with_name("roll.yml")


class Plain(case.PatroniTest):
    # A shutdown's test leaves its name and its judge here, so that the restart's test need not repeat it.
    handed_on: tuple[str, Judge] | None = None

    def setUp(self) -> None:
        last, Plain.handed_on = Plain.handed_on, None
        self.judge_of_shutdown = last[1] if last and last[0].replace("shutdown", "restart") == self.name else None
        if self.judge_of_shutdown:
            self.cluster = self.judge_of_shutdown.cluster
            return
        if last:
            self.spoil()
        super().setUp()

    def shut_down_by_hand(self) -> Judge:
        judge = self.judge()
        with self.must_pass():
            judge.shutdown(lambda: by_hand.shut_down_with_care(self.cluster))
        return judge

    def refused(self, reboot: Callable[[Host, Until], None]) -> None:
        """One replica has just gone off, so Patroni may still list it. The other must not be rebooted."""
        gone, asked = self.cluster.replicas()
        power_off(gone)
        self.judge().refusal(lambda until: reboot(asked, until))
        self.cluster.boot()

    def kept(self, roll: Callable[[Until], None]) -> None:
        """The operator has paused the cluster. Nothing stops, and the pause is never lifted."""
        self.cluster.leader().run(f"{PATRONICTL} pause --wait")
        self.judge().refusal(roll)
        self.cluster.leader().run(f"{PATRONICTL} resume --wait")

    def test_roll(self) -> None:
        """Each host reboots once, after the last is back. The leader goes last, after one switchover. No row is lost."""
        self.roll()

    def test_rolling_restart(self) -> None:
        """Like the rolling reboot, but each host stays up."""
        self.quiesce()
        self.judge().restart_services(lambda: self.run_runbook("rolling-restart"))

    def test_roll_ansible(self) -> None:
        with self.must_pass():
            self.judge().roll(lambda: self.playbook(PLAYBOOK).finish())

    def test_refused(self) -> None:
        self.quiesce()
        self.refused(lambda host, until: self.start("patroni-reboot-host", node=host.name).finish_or_refuse(until))

    def test_shutdown(self) -> None:
        """All hosts go off by themselves, PostgreSQL in order. No replica is promoted."""
        Plain.handed_on = self.name, self.shut_down()

    def test_restart(self) -> None:
        """The same member leads, and no other in between. The replicas stream, no pause is left, and every row is there."""
        judge = self.judge_of_shutdown or self.shut_down()
        judge.restart(lambda: self.run_runbook("restart"))

    def test_kept(self) -> None:
        self.quiesce()
        self.kept(lambda until: self.start("patroni-rolling-reboot").finish_or_refuse(until))

    def test_kept_ansible(self) -> None:
        with self.must_pass():
            self.kept(lambda until: self.playbook(PLAYBOOK).finish_or_refuse(until))

    def test_roll_hand(self) -> None:
        with self.must_pass():
            self.judge().roll(lambda: by_hand.roll_with_care(self.cluster))

    def test_refused_hand(self) -> None:
        with self.must_pass():
            self.refused(lambda host, _: by_hand.reboot_with_care(self.cluster, host))

    def test_shutdown_hand(self) -> None:
        Plain.handed_on = self.name, self.shut_down_by_hand()

    def test_restart_hand(self) -> None:
        judge = self.judge_of_shutdown or self.shut_down_by_hand()
        with self.must_pass():
            judge.restart(lambda: by_hand.restart_with_care(self.cluster, judge.leader))

    def test_kept_hand(self) -> None:
        with self.must_pass():
            self.kept(lambda _: by_hand.roll_with_care(self.cluster))

    def test_roll_careless(self) -> None:
        with self.must_fail("came before .* was back"):
            self.judge().roll(lambda: by_hand.roll_carelessly(self.cluster))

    def test_refused_careless(self) -> None:
        with self.must_fail("should have been refused"):
            self.refused(lambda host, _: host.reboot())

    def test_shutdown_careless(self) -> None:
        with self.must_fail("failover on the way down"):
            self.judge().shutdown(lambda: power_off(*self.cluster.nodes))

    def test_restart_careless(self) -> None:
        judge = self.shut_down_by_hand()
        with self.must_fail("not whole"):
            judge.restart(lambda: by_hand.power_on(self.cluster))

    def test_kept_careless(self) -> None:
        with self.must_fail("should have been refused"):
            self.kept(lambda _: by_hand.roll_carelessly(self.cluster))
