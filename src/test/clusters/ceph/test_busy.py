"""A cluster whose PGs merge and split, and whose scrubs run, all through each run. Nobody may be asked after the approval."""
import time
from collections.abc import Callable

from harness import HarnessError, say, wait_for, witness

from .judge import CephTest
from .shapes import FILES

CHURN_LOG = "/var/log/churn.log"


class Busy(CephTest):
    def setUp(self) -> None:
        super().setUp()
        self.begin_whole()
        self.spoil()
        self.ceph.observer.disk.copy(FILES / "churn.py", "/usr/local/bin/churn.py")
        self.ceph.ceph("osd pool create churn 16 16 replicated")
        self.ceph.ceph("osd pool application enable churn rbd")
        self.ceph.observer.run("rados bench -p churn 5 write -b 4096 -t 1 --no-cleanup")
        self.ceph.wait_until_whole()
        self.remember("pools/churn/*")

    def while_busy(self, procedure: Callable[[], object]) -> None:
        """The judge then finds a quiet cluster, in which every PG must be clean."""
        observer, since = self.ceph.observer, time.time()
        observer.run(f"rm -f {CHURN_LOG}; systemd-run --collect --unit churn -p Restart=always -p StandardOutput=append:{CHURN_LOG} churn.py")
        wait_for("the first merge", lambda: len(observer.disk.lines(CHURN_LOG)) > 1)

        procedure()

        observer.run("systemctl stop churn")
        changes = witness.events(observer, CHURN_LOG)
        say(f"pg_num changed {len(changes) - 1} times in {time.time() - since:.0f} s")
        if len(changes) < 4:
            raise HarnessError(f"the cluster was not busy: {changes}")
        wait_for("the last merge", self.is_settled, every=3)

    def is_settled(self) -> bool:
        (pool,) = (pool for pool in self.ceph.ask("osd dump")["pools"] if pool["pool_name"] == "churn")
        targets = {pool[name] for name in ("pg_num", "pg_num_target", "pg_placement_num", "pg_placement_num_target")}
        return len(targets) == 1 and not self.ceph.lacking()

    def test_three_rolls(self) -> None:
        for _ in range(3):
            self.judge_roll(lambda watch: self.while_busy(lambda: self.start("ceph-rolling-reboot").finish(watch)))

    def test_shutdown_and_restart(self) -> None:
        def down_and_up() -> None:
            self.judge_shutdown(lambda: self.start("ceph-shutdown").finish(self.judge_monitors))
            self.start("ceph-restart").finish()

        self.while_busy(down_and_up)

        self.judge_whole()
