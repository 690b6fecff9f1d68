"""Ceph's runbooks in three layouts. The tests that all three share are in steps.py."""
import time
from collections.abc import Callable
from pathlib import Path

from harness import REBOOTED_ONCE, Writer, expect, wait_for

from .cluster import Layout
from .shapes import CephadmShape
from .steps import Steps

DEAD_OSD = 4
SECOND_LOSS_SECONDS = 90


class Packages(Steps):
    """Ceph 16.2 from Debian 12, with a replicated pool."""

    def test_roll_ansible(self) -> None:
        self.begin_whole(with_quiesce=False)
        groups = {"ceph": self.ceph.servers, "mons": self.ceph.monitors}

        with self.must_pass():
            self.judge_roll(lambda watch: self.playbook(Path(__file__).with_name("roll.yml"), groups).finish(watch))

    def test_refused_batch(self) -> None:
        """basalt and gravel share a rack, which therefore holds two copies of some PGs."""
        self.begin_whole()

        self.judge_refusal("ceph-rolling-reboot", batchBy="rack")

    def test_warned(self) -> None:
        """The shutdown's plan names daemons that would not come back, and a pool whose clients it cannot see."""
        self.begin_whole()
        self.ceph.slate.run("systemctl disable ceph-mon@slate ceph-osd.target")
        self.ceph.ceph("osd pool application enable vms mail --yes-i-really-mean-it")

        warnings = "\n".join(self.start("ceph-shutdown", plan_only=True).findings("needs consent"))

        for name in "mon.slate", "ceph-osd.target", "pool vms":
            self.assertIn(name, warnings)
        self.ceph.slate.run("systemctl enable ceph-mon@slate ceph-osd.target")
        self.ceph.ceph("osd pool application disable vms mail --yes-i-really-mean-it")

    def judge_kept(self, noout: bool) -> None:
        """After a shutdown and a restart without a question, flags and OSDs are as the operator left them."""
        if noout:
            self.ceph.ceph("osd set noout")
        before = self.ceph.osd_map()

        self.judge_shutdown(self.start("ceph-shutdown").finish)
        self.start("ceph-restart").finish()

        self.judge_whole(len(before.out), before.flags)
        for each in self.ceph.osd_maps(before):
            self.assertEqual(each.out, before.out, "an OSD was marked in or out")
        self.ceph.ceph("osd unset noout")

    def test_kept(self) -> None:
        self.begin_whole()
        with self.ceph.dead_disk(self.ceph.gravel, DEAD_OSD):
            self.judge_kept(noout=True)

    def test_kept_flag(self) -> None:
        self.begin_whole()
        self.judge_kept(noout=True)

    def test_kept_osd(self) -> None:
        self.begin_whole()
        with self.ceph.dead_disk(self.ceph.gravel, DEAD_OSD):
            self.judge_kept(noout=False)

    def test_second_loss(self) -> None:
        """slate loses its power while granite is patched. granite reboots only when slate is back."""
        self.begin_whole()
        ceph, since = self.ceph, time.time()
        run = self.start("ceph-reboot-host", node=ceph.granite.name, patch=True)
        self.assertEqual(run.follow(ceph.granite.disk.path("/root/patching").exists), "until", "the patch did not run")

        ceph.slate.cut_power()
        wait_for("a quorum without slate", lambda: ceph.slate not in ceph.quorum(), every=3)
        ceph.granite.disk.write("/root/patched", "")
        repair = time.time() + SECOND_LOSS_SECONDS
        stop = run.follow(lambda: ceph.granite.power_since(since) or time.time() > repair, may_ask=["Task_ResolveFailure"])

        self.assert_power([ceph.granite], since, [])
        self.assertNotEqual(stop, "ended", "the run has left granite out of service")

        ceph.slate.power_on()
        wait_for("slate", lambda: ceph.slate in ceph.quorum() and not ceph.osd_map().down & ceph.osds[ceph.slate], every=3)
        run.follow(answers={"Task_ResolveFailure": "retry"})

        self.assert_power([ceph.granite], since, REBOOTED_ONCE)
        self.judge_whole()

    def test_ranks(self) -> None:
        """CephFS has five ranks and an unlisted client. The shutdown waits for that client, and the restart brings all ranks back."""
        self.begin_whole()
        self.spoil()
        ceph, stray, osds = self.ceph, Writer(self.ceph.clay, "/var/log/cephfs.log"), self.ceph.running("osd")
        ceph.create_cephfs(ranks=5, mds_names="ab")
        ceph.clay.run("systemd-run --unit stray client.py write cephfs")
        wait_for("the CephFS client", stray.writes)

        run = self.start("ceph-shutdown")
        run.follow(lambda: osds - ceph.running("osd"), may_ask=["Task_DecideLongWait"])

        self.assertFalse(osds - ceph.running("osd"), "OSDs were stopped under a client")
        stray.assert_writes()

        ceph.clay.run("systemctl stop stray")
        expect("the end of the question", lambda: not run.questions())
        self.judge_shutdown(run.finish)
        self.start("ceph-restart").finish()

        self.judge_whole()
        self.judge_records("cephfs")

    def test_stop_careless(self) -> None:
        """gravel is shut down without noout."""
        self.begin_whole(with_quiesce=False)

        with self.must_fail("marked out"):
            self.judge_stop_of_gravel(self.power_gravel_off)

    def test_roll_careless(self) -> None:
        """Each host reboots as soon as the last one's OSDs run, without a look at Ceph."""
        self.begin_whole(with_quiesce=False)
        since = time.time()

        def reboot_in_turn(watch: Callable[[], None]) -> None:
            def is_back() -> bool:
                watch()
                return node.power_since(since) == REBOOTED_ONCE and bool(node.processes("ceph-osd"))

            for node in self.ceph.servers:
                node.attempt("systemctl reboot")
                wait_for(f"the reboot of {node}", is_back, every=0.25)

        with self.must_fail("too early"):
            self.judge_roll(reboot_in_turn)


class Cephadm(Steps):
    """Ceph 16.2 in cephadm's shape. The client's data is erasure-coded."""
    layout = Layout(shape=CephadmShape, erasure_coded=True)


class Reef(Steps):
    """Ceph 18.2 from Debian 13, with a CephFS."""
    layout = Layout(suite="trixie", cephfs=True)
