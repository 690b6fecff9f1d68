"""The runbooks on other layouts, and on a cluster in trouble."""
from harness import REBOOTED_ONCE, wait_for, witness

from . import case, layouts


class StrictPair(case.PatroniTest):
    layout = layouts.StrictPair

    def test_plan_says_that_writes_stop(self) -> None:
        self.quiesce()
        judge, (replica,) = self.judge(), self.cluster.replicas()

        self.run_runbook("reboot-host", "Writes will stop for the whole reboot", node=replica.name)

        self.assert_power([replica], judge.since, REBOOTED_ONCE)
        down = replica.power_log[-2].time
        back = witness.first(self.cluster.events(replica), "patroni up", down)
        assert back and not [write for write in self.cluster.writer.writes(down + 1) if write.time < back], "the warning was false"
        judge.whole()

    def test_shutdown_and_restart(self) -> None:
        self.shut_down_and_restart()


class Standby(case.PatroniTest):
    layout = layouts.Standby

    def test_shutdown_and_restart(self) -> None:
        """The cluster is off for long enough to lose its leader's lock."""
        judge = self.shut_down()
        self.cluster.boot()
        wait_for("the end of the lock", lambda: "leader" not in self.cluster.keys())
        judge.restart(self.start("patroni-restart").finish)

    def test_roll(self) -> None:
        self.roll()


class WithEtcdHost(case.PatroniTest):
    layout = layouts.WithEtcdHost

    def test_shutdown_and_restart(self) -> None:
        self.shut_down_and_restart()

    def test_roll(self) -> None:
        self.roll("only one copy")


class Cascade(case.PatroniTest):
    layout = layouts.Cascade

    def test_shutdown_and_restart(self) -> None:
        self.shut_down_and_restart()

    def test_roll(self) -> None:
        self.roll("plum loses the source of its cascade")


class WithoutQuorum(case.PatroniTest):
    def test_shutdown_and_restart(self) -> None:
        """Two members of etcd are down. PostgreSQL stops in order all the same, and no row is lost."""
        self.quiesce()
        judge = self.judge()
        for host in self.cluster.replicas():
            host.run("systemctl stop etcd")
        wait_for("the leader's demotion", lambda: self.cluster.sql(judge.leader, "select pg_is_in_recovery()") == ["t"], every=3)

        judge.shutdown(self.start("patroni-shutdown").finish)
        self.run_runbook("restart")

        judge.whole()


class Patroni4(case.PatroniTest):
    layout = layouts.Patroni4

    def test_shutdown_and_restart(self) -> None:
        self.shut_down_and_restart()

    def test_roll(self) -> None:
        self.roll()
