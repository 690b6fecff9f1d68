"""What Patroni's tests share."""
from harness import ClusterTest

from .cluster import Orchard
from .judge import Judge


class PatroniTest(ClusterTest):
    layout: type[Orchard] = Orchard

    def setUp(self) -> None:
        self.cluster = self.use(self.layout)
        with self.must_pass():
            self.cluster.wait_until_ready()

    def judge(self) -> Judge:
        return Judge(self, self.cluster)

    def run_runbook(self, name: str, *warnings: str, **variables: str) -> None:
        """The plan must hold these warnings, and no others."""
        run = self.start(f"patroni-{name}", False, **variables)
        found = run.findings("needs consent")
        assert all(any(warning in text for text in found) for warning in warnings), f"the plan should warn of {warnings}, but says {found}"
        assert all(any(warning in text for warning in warnings) for text in found), f"the plan warns without cause: {found}"
        run.finish()

    def roll(self, *warnings: str) -> None:
        self.quiesce()
        self.judge().roll(lambda: self.run_runbook("rolling-reboot", *warnings))

    def shut_down(self) -> Judge:
        self.quiesce()
        judge = self.judge()
        judge.shutdown(lambda: self.run_runbook("shutdown"))
        return judge

    def shut_down_and_restart(self) -> None:
        self.shut_down().restart(lambda: self.run_runbook("restart"))
