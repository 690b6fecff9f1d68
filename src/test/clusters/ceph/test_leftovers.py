"""Ordinary states of an old cluster, in which a runbook could do harm. With --record, the fast tests get Ceph's answers."""
import time

from harness import expect, wait_for

from . import leftovers
from .cluster import Layout
from .judge import CephTest


class Leftovers(CephTest):
    layout = Layout(filesystems=("docs",))

    def setUp(self) -> None:
        super().setUp()
        self.begin_whole()

    def test_standby_replay(self) -> None:
        """No monitor crashes, and the restart brings the follower back."""
        with leftovers.standby_replay(self.ceph):
            self.remember()
            self.record_answers("standby-replay", "fs dump")

            self.judge_shutdown(lambda: self.start("ceph-shutdown").finish(self.judge_monitors))
            self.start("ceph-restart").finish()

            self.judge_whole()
            expect("a follower", lambda: self.ceph.mds("standby-replay"), timeout=60)

    def test_client_named_like_a_manager(self) -> None:
        """The shutdown waits for client.slate, but not for mgr.slate on the same host."""
        ceph = self.ceph
        while (active := ceph.ask("mgr stat")["active_name"]) != "slate":
            ceph.ceph(f"mgr fail {active}")
            wait_for("a manager", lambda: bool(ceph.ask("mgr stat")["available"]), every=2)
        wait_for("the manager's mount", lambda: ceph.ceph("fs subvolumegroup ls docs"))
        with leftovers.unlisted_client(ceph, ceph.slate, "slate"):
            self.record_answers("namesake", "tell mds.docs:0 session ls", *(f"tell mon.{node} sessions" for node in ceph.monitors))
            listed = ceph.writers["docs-files"]
            run = self.start("ceph-shutdown")

            run.follow(lambda: not listed.writes(time.time() - 30))

            self.assertTrue(ceph.running("osd") and ceph.mds("active"), "CephFS went down under a client")
        self.judge_shutdown(run.finish)
        self.start("ceph-restart").finish()
        self.judge_whole()

    def test_nodown(self) -> None:
        """It refuses a host wherever it is set, but neither a shutdown nor a restart."""
        device_class = self.ceph.ask("osd crush class ls")[0]
        for owner in "cluster", "osd.3", "default", device_class:
            with leftovers.flag(self.ceph, "nodown", owner):
                if owner == "default":
                    self.record_answers("nodown", "osd dump", "osd tree")
                self.assertIn("nodown", self.judge_refusal("ceph-stop-host", node="gravel"))

        with leftovers.flag(self.ceph, "nodown"):
            self.remember()
            self.judge_shutdown(self.start("ceph-shutdown").finish)
            self.start("ceph-restart").finish()
            self.judge_whole()

    def test_nodown_after_the_approval(self) -> None:
        ceph, since = self.ceph, time.time()
        run = self.start("ceph-reboot-host", node="gravel", patch=True)
        self.assertEqual(run.follow(ceph.gravel.disk.path("/root/patching").exists), "until", "the patch did not run")

        with leftovers.flag(ceph, "nodown"):
            ceph.gravel.disk.write("/root/patched", "")
            run.follow(lambda: ceph.gravel.power_since(since))
            self.assert_power([ceph.gravel], since, [])
            self.assertEqual(run.detail()["run"]["outcome"], "End_HostWasNotRebooted")
            self.assertIn("nodown", run.detail()["headline"])

        self.judge_whole()

    def test_pause(self) -> None:
        """It refuses a shutdown only while there are clients. The restart leaves it set, and says that it waits for it."""
        ceph, writers = self.ceph, "write@rbd write@docs-files"
        with leftovers.flag(ceph, "pause"):
            self.assertIn("pause", self.judge_refusal("ceph-shutdown"))

        ceph.clay.run(f"systemctl stop {writers}")
        with leftovers.flag(ceph, "pause"):
            self.judge_shutdown(self.start("ceph-shutdown").finish)
            run = self.start("ceph-restart")
            self.assertEqual(run.follow(lambda: "Under pause" in run.detail()["sentence"]), "until")
        run.finish()

        ceph.clay.run(f"systemctl start {writers}")
        self.judge_whole()

    def test_replaced_disk(self) -> None:
        """The start ends without a question, names the destroyed OSD, and leaves no noout for its successor."""
        self.remember("osds/4/up", "units/gravel/*ceph-osd@4.service")
        self.start("ceph-stop-host", node="gravel").finish()
        with leftovers.destroyed_osd(self.ceph, self.ceph.gravel, is_out=False):
            self.record_answers("destroyed", "osd dump", "node ls", "config-key dump quiesce/")
            run = self.start("ceph-start-host", node="gravel")

            run.follow()

            self.judge_as_before()
            self.assertIn("osd.4", str(run.losses()))

    def test_failed_filesystem(self) -> None:
        """The restart asks, and sets joinable only after a yes."""
        self.ceph.clay.run("systemctl stop write@docs-files")
        self.ceph.ceph("fs fail docs")
        self.record_answers("failed", "fs dump")
        for answer, ranks in ("no", 0), ("yes", 1):
            run = self.start("ceph-restart")
            self.assertEqual(run.follow(may_ask=["Task_DecideUnrecorded"]), "asks")
            self.assertIn("joinable", str(run.questions()))

            run.follow(answers={"Task_DecideUnrecorded": answer})

            self.assertEqual(len(self.ceph.mds("active")), ranks)
        self.ceph.clay.run("systemctl start write@docs-files")
        self.judge_whole()

    def test_pools_are_named(self) -> None:
        with leftovers.pool(self.ceph, 3, 2, erasure_coded=True):
            self.assertIn("pool extra", str(self.start("ceph-stop-host", plan_only=True, node="gravel").findings("needs consent")))
            self.ceph.ceph("osd pool set extra min_size 3")
            self.assertIn("pool extra", self.judge_refusal("ceph-stop-host", node="gravel"))
