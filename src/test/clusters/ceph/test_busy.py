"""What comes and goes on a busy cluster needs nobody. What stays must stop a series."""
import json
import time
from collections import Counter
from collections.abc import Callable
from typing import Any

from harness import APPROVAL, REBOOTED_ONCE, HarnessError, Run, expect, say, wait_for, witness

from .judge import CephTest
from .shapes import FILES

CHURN_LOG = "/var/log/churn.log"
# The pools that churn.py changes, with their first numbers of PGs.
CHURNED = {"merging": 64, "splitting": 4}
# The hosts share one clock, so libfaketime shifts it for one monitor.
CLOCK_OFFSET = "/etc/ceph/clock-offset"
SHIFTED_CLOCK = f"""[Service]
Environment=LD_PRELOAD=/usr/$LIB/faketime/libfaketimeMT.so.1 FAKETIME_DONT_FAKE_MONOTONIC=1
Environment=FAKETIME_TIMESTAMP_FILE={CLOCK_OFFSET} FAKETIME_CACHE_DURATION=1
"""


class Busy(CephTest):
    """PGs merge and split, and scrubs run, all through each run. Nobody may be asked after the approval."""

    def setUp(self) -> None:
        super().setUp()
        self.begin_whole()
        self.spoil()
        self.ceph.observer.disk.copy(FILES / "churn.py", "/usr/local/bin/churn.py")
        # The autoscaler would aim at a power of two, and get there by the same steps.
        self.ceph.ceph("config set global mon_warn_on_pool_pg_num_not_power_of_two false")
        for pool, pgs in CHURNED.items():
            self.ceph.ceph(f"osd pool create {pool} {pgs} {pgs} replicated")
            self.ceph.ceph(f"osd pool application enable {pool} rbd")
            # With more objects, each change would begin before the last has recovered, and copies would always be missing.
            self.ceph.observer.run(f"rados bench -p {pool} 30 write -b 4096 -t 1 --max-objects 200 --no-cleanup")
        self.ceph.wait_until_whole()
        self.remember(*(f"pools/{pool}/*" for pool in CHURNED))

    def while_busy(self, procedure: Callable[[], object]) -> None:
        """The judge then finds a quiet cluster, in which every PG must be clean."""
        observer, since = self.ceph.observer, time.time()
        observer.run(f"rm -f {CHURN_LOG}; systemd-run --collect --unit churn -p Restart=always -p StandardOutput=append:{CHURN_LOG} churn.py")
        wait_for("the first merge", lambda: len(observer.disk.lines(CHURN_LOG)) > len(CHURNED))

        try:
            procedure()
        finally:
            if crashed := self.ceph.crashed("osd"):
                raise HarnessError(f"OSDs of {crashed} have crashed by themselves")

        observer.run("systemctl stop churn")
        changes = Counter(event.text.split()[0] for event in witness.events(observer, CHURN_LOG))
        say(f"{changes['merging']} merges and {changes['splitting']} splits in {time.time() - since:.0f} s")
        if min(changes[pool] for pool in CHURNED) < 2:
            raise HarnessError(f"the cluster was not busy: {changes}")
        wait_for("the last merge", self.is_settled, every=3)

    def churned_pools(self) -> list[Any]:
        return [pool for pool in self.ceph.ask("osd dump")["pools"] if pool["pool_name"] in CHURNED]

    def is_settled(self) -> bool:
        counts = ("pg_num", "pg_num_target", "pg_placement_num", "pg_placement_num_target")
        has_merged = all(len({pool[name] for name in counts}) == 1 for pool in self.churned_pools())
        # For some seconds after a merge, the PGs' states are still those from before it.
        is_reported = sum(pool["pg_num"] for pool in self.ceph.ask("osd dump")["pools"]) == self.ceph.ask("status")["pgmap"]["num_pgs"]
        return has_merged and is_reported and not self.ceph.lacking()

    def test_three_rolls(self) -> None:
        moving = [pool["pool"] for pool in self.churned_pools()]
        for _ in range(3):
            self.judge_roll(lambda watch: self.while_busy(lambda: self.start("ceph-rolling-reboot").finish(watch)), moving)

    def test_shutdown_and_restart(self) -> None:
        def down_and_up() -> None:
            self.judge_shutdown(lambda: self.start("ceph-shutdown").finish(self.judge_monitors))
            self.start("ceph-restart").finish()

        self.while_busy(down_and_up)

        self.judge_whole()


class Lasting(CephTest):
    """A passing warning begins during or after the first host's reboot, and stays until the test ends it."""

    def judge_that_the_series_stops(self, warning: str, begin: Callable[[], object], end: Callable[[], object],
                                    between_hosts: bool = False) -> None:
        ceph, since = self.ceph, time.time()
        self.begin_whole()
        self.spoil()
        self.remember()
        pause = "1 minute" if between_hosts else ""
        run = self.start("ceph-rolling-reboot", onlyNodes="gravel,basalt", drainLimit="2 minutes", pauseBetween=pause)
        run.follow(lambda: any(node.power_since(since) for node in ceph.servers))
        (first,) = (node for node in ceph.servers if node.power_since(since))
        (second,) = {ceph.gravel, ceph.basalt} - {first}
        daemons = second.processes("ceph-osd")
        if between_hosts:
            run.follow(lambda: "1 of 2 nodes done" in run.detail()["sentence"])

        begin()

        self.assertEqual(run.follow(may_ask="anything"), "asks")
        self.assertIn(warning, ceph.ask("health")["checks"])
        (question,) = run.questions()
        # If the first host is back before Ceph warns, the next host's plan needs consent for the warning.
        asking = Run(self.quiesce().operator, question["run"])
        reasons = asking.findings("needs consent") if question["question"] == APPROVAL else question
        self.assertIn(warning, json.dumps(reasons))
        self.assertEqual(second.processes("ceph-osd"), daemons, "the next host was drained")
        self.assertEqual(ceph.osd_map().down, set(), "OSDs wait for the answer")

        end()

        expect("the end of the question", lambda: not run.questions())
        run.finish()
        self.assert_power([first, second], since, REBOOTED_ONCE)
        self.judge_whole()

    def judge_clock_skew(self, between_hosts: bool) -> None:
        slate = self.ceph.slate
        slate.disk.write(CLOCK_OFFSET, "+0")
        slate.disk.write("/etc/systemd/system/ceph-mon@.service.d/clock.conf", SHIFTED_CLOCK)
        self.ceph.ceph("config set mon mon_timecheck_interval 2")
        self.ceph.ceph("config set mon mon_timecheck_skew_interval 1")
        # The election also puts these intervals into effect.
        slate.run("systemctl daemon-reload; systemctl restart ceph-mon@slate")

        self.judge_that_the_series_stops(
            "MON_CLOCK_SKEW", lambda: slate.disk.write(CLOCK_OFFSET, "+1"), lambda: slate.disk.write(CLOCK_OFFSET, "+0"), between_hosts)

    def test_clock_skew(self) -> None:
        self.judge_clock_skew(between_hosts=False)

    def test_clock_skew_between_hosts(self) -> None:
        self.judge_clock_skew(between_hosts=True)

    def test_slow_host(self) -> None:
        """The only OSD of slate delays each request, and a reading client keeps its queue filled."""
        ceph, slowness = self.ceph, "osd.2 osd_debug_inject_dispatch_delay_probability"
        ceph.ceph("config set osd.2 osd_debug_inject_dispatch_delay_duration 0.3")
        ceph.ceph("config set osd.2 osd_op_complaint_time 0.1")
        ceph.observer.run("rados bench -p vms 2 write -b 512 -t 1 --no-cleanup")

        def begin() -> None:
            ceph.observer.run("systemd-run --collect --unit load -p Restart=always rados bench -p vms 3600 rand -t 8")
            ceph.ceph(f"config set {slowness} 1")

        def end() -> None:
            ceph.observer.run("systemctl stop load")
            ceph.ceph(f"config rm {slowness}")

        self.judge_that_the_series_stops("SLOW_OPS", begin, end)
