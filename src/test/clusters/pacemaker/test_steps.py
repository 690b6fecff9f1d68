"""Each step with Quiesce, by hand, and carelessly. In all of them nobody is fenced, and the service never runs twice."""
from .case import MeadowTest
from .cluster import FILES
from .judge import Judge
from .procedures import ByHand, Careless


class Steps(MeadowTest):
    def test_roll(self) -> None:
        self.judge_roll(self.roll)

    def test_roll_ansible(self) -> None:
        with self.must_pass():
            self.judge_roll(lambda: self.playbook(FILES / "roll.yml").finish())

    def test_refused(self) -> None:
        with self.one_node_off() as needed:
            self.judge_refusal(needed)

    def test_shutdown_and_restart(self) -> None:
        self.judge_off_and_on(self)

    def test_kept_roll(self) -> None:
        with self.operators_standby() as spare:
            self.judge_roll(self.roll, spare)

    def test_kept_off(self) -> None:
        with self.operators_standby() as spare:
            self.judge_off_and_on(self, spare)


class Controls(MeadowTest):
    """The judge without the product."""

    def test_roll_hand(self) -> None:
        with self.must_pass():
            self.judge_roll(ByHand(self.cluster).roll)

    def test_refused_hand(self) -> None:
        with self.must_pass(), self.one_node_off() as needed:
            Judge(self.cluster).refusal(lambda: ByHand(self.cluster).reboot_host(needed))

    def test_shutdown_and_restart_hand(self) -> None:
        with self.must_pass():
            self.judge_off_and_on(ByHand(self.cluster))

    def test_kept_hand(self) -> None:
        with self.must_pass(), self.operators_standby() as spare:
            self.judge_roll(ByHand(self.cluster).roll, spare)
            self.judge_off_and_on(ByHand(self.cluster), spare)

    def test_roll_careless(self) -> None:
        with self.must_fail("went down before the service ran on another host"):
            self.judge_roll(Careless(self.cluster).roll)

    def test_refused_careless(self) -> None:
        with self.must_fail("should have been refused"), self.one_node_off() as needed:
            Judge(self.cluster).refusal(lambda: Careless(self.cluster).reboot_host(needed))

    def test_shutdown_careless(self) -> None:
        with self.must_fail("the service was moved"):
            Judge(self.cluster).shutdown(Careless(self.cluster).shutdown)

    def test_restart_careless(self) -> None:
        judge = Judge(self.cluster)
        with self.must_pass():
            judge.shutdown(ByHand(self.cluster).shutdown)
        with self.must_fail("stop-all-resources was absent"):
            judge.restart(Careless(self.cluster).restart)

    def test_kept_careless(self) -> None:
        with self.must_fail("resources were started on"), self.operators_standby() as spare:
            self.judge_roll(Careless(self.cluster).roll, spare)
