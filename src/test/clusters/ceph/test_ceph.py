"""Ceph's runbooks in three layouts. The tests that all three share are in steps.py."""
import time
from collections.abc import Callable
from pathlib import Path

from harness import REBOOTED_ONCE, expect, wait_for

from . import leftovers
from .cluster import Layout
from .shapes import CephadmShape
from .steps import Steps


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
        self.remember()

        self.judge_shutdown(self.start("ceph-shutdown").finish)
        self.start("ceph-restart").finish()

        self.judge_whole(len(before.out))
        for each in self.ceph.osd_maps(before):
            self.assertEqual(each.out, before.out, "an OSD was marked in or out")
        self.ceph.ceph("osd unset noout")

    def test_kept(self) -> None:
        self.begin_whole()
        with leftovers.dead_osd(self.ceph, is_out=True):
            self.judge_kept(noout=True)

    def test_kept_flag(self) -> None:
        self.begin_whole()
        self.judge_kept(noout=True)

    def test_kept_osd(self) -> None:
        self.begin_whole()
        with leftovers.dead_osd(self.ceph, is_out=True):
            self.judge_kept(noout=False)

    def test_second_loss(self) -> None:
        """slate loses its power while granite is patched. granite serves again without a person, and is not rebooted."""
        self.begin_whole()
        ceph, since = self.ceph, time.time()
        run = self.start("ceph-reboot-host", node=ceph.granite.name, patch=True)
        self.assertEqual(run.follow(ceph.granite.disk.path("/root/patching").exists), "until", "the patch did not run")

        ceph.slate.cut_power()
        wait_for("a quorum without slate", lambda: ceph.slate not in ceph.quorum(), every=3)
        ceph.granite.disk.write("/root/patched", "")
        self.assertEqual(run.follow(lambda: ceph.granite.power_since(since)), "ended")

        self.assert_power([ceph.granite], since, [])
        self.assertEqual(ceph.osd_map().down, ceph.osds[ceph.slate], "granite does not serve")
        ceph.ledger.assert_writes(timeout=60)

        ceph.slate.power_on()
        ceph.wait_until_whole()
        self.judge_whole()

    def test_ranks(self) -> None:
        """CephFS has five ranks and an unlisted client. The shutdown waits for that client, and the restart brings all ranks back."""
        self.begin_whole()
        self.spoil()
        ceph, osds = self.ceph, self.ceph.running("osd")
        ceph.add_mds("ab")
        ceph.create_cephfs("docs", ranks=5)
        ceph.wait_until_whole()
        self.remember()
        stray = ceph.start_client(ceph.clay, "write", "docs-stray")

        run = self.start("ceph-shutdown")
        run.follow(lambda: osds - ceph.running("osd"), may_ask=["Task_DecideLongWait"])

        self.assertFalse(osds - ceph.running("osd"), "OSDs were stopped under a client")
        stray.assert_writes()

        ceph.clay.run("systemctl stop write@docs-stray")
        expect("the end of the question", lambda: not run.questions())
        self.judge_shutdown(run.finish)
        self.start("ceph-restart").finish()

        self.judge_whole()
        ceph.assert_none_lost(stray)

    def test_setting_careless(self) -> None:
        self.begin_whole(with_quiesce=False)
        # Unlike a new size or min_size, a quota does not make the PGs peer, which the judge would report first.
        self.ceph.ceph("osd pool set-quota vms max_objects 1000000")
        self.ceph.slate.run("systemctl disable ceph-mgr@slate")

        with self.must_fail("pools/vms/quota_max_objects was 0, and is 1000000; units/slate/enabled"):
            self.judge_whole()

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
    layout = Layout(suite="trixie", filesystems=("docs",))

    def test_refuse_client_session(self) -> None:
        """The host of the active MDS is refused. A failover by hand shows why."""
        self.begin_whole()
        self.spoil()
        self.ceph.ceph("fs set docs refuse_client_session true")
        (active,) = self.ceph.mds("active")

        self.assertIn("refuse_client_session", self.judge_refusal("ceph-reboot-host", node=active["name"].partition("-")[0]))

        self.ceph.ceph(f"mds fail {active['gid']}")
        wait_for("another MDS", lambda: self.ceph.mds("active"), every=3)
        with self.must_fail("a write of the client"):
            self.ceph.writers["docs-files"].assert_writes(timeout=30)
