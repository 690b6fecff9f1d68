"""The tests that several layouts share. Each continues where the one before it ends, and also runs alone."""
from harness import power_off, wait_for

from .judge import CephTest

SLOW_STOP = r"""for unit in $(systemctl list-units --plain --no-legend 'ceph-m[go][rn]@*' 'ceph-*@m[go][rn].*' | cut -d' ' -f1); do
  mkdir -p /run/systemd/system/$unit.d
  printf '[Service]\nExecStopPost=/bin/sleep 8\n' >/run/systemd/system/$unit.d/slow.conf
done
systemctl daemon-reload"""
USUAL_STOP = """while systemctl list-jobs | grep -q ceph; do sleep 1; done
rm -r /run/systemd/system/ceph-*.d
systemctl daemon-reload"""


class WholeCluster(CephTest):
    def test_shutdown(self) -> None:
        """The plan accepts the layout, the client is stopped in order, and the Ceph hosts go off by themselves."""
        self.begin_whole()
        run = self.start("ceph-shutdown")

        self.assertNotRegex("\n".join(run.findings("needs consent")), "Layout|Requirements")
        self.judge_shutdown(lambda: run.finish(self.judge_monitors))

    def test_restart(self) -> None:
        """The cluster is whole, no flag is left, and each acknowledged record is there."""
        if self.ceph.servers_on():
            self.test_shutdown()

        self.start("ceph-restart").finish()

        self.judge_whole()

    def test_roll(self) -> None:
        """Each Ceph host reboots once, after the last one's PGs are clean. No OSD is marked out, and the client writes on."""
        self.begin_whole()

        self.judge_roll(lambda watch: self.start("ceph-rolling-reboot").finish(watch))


class Steps(WholeCluster):
    def test_rolling_restart(self) -> None:
        """As in a rolling reboot, but no host reboots, and each monitor and manager has a new process too."""
        self.begin_whole()
        daemons = [(node, name) for node in self.ceph.servers for name in ("ceph-mon", "ceph-mgr")]
        before = {(node, name): node.processes(name) for node, name in daemons}

        self.judge_roll(lambda watch: self.start("ceph-rolling-restart").finish(watch), power=[])

        self.assertEqual([(node, name) for node, name in daemons if before[node, name] & node.processes(name)], [])

    def power_gravel_off(self) -> None:
        power_off(self.ceph.gravel)
        wait_for("Ceph to miss gravel", lambda: self.ceph.osd_map().down == self.ceph.osds[self.ceph.gravel], every=3)

    def begin_without_gravel(self) -> None:
        if self.ceph.servers_on() != self.ceph.monitors:
            self.begin_whole()
            self.power_gravel_off()
        wait_for("undersized PGs", lambda: "undersized" in self.ceph.ceph("pg stat"), every=3)

    def test_stop(self) -> None:
        """Only gravel goes off. Its OSDs stay in, and the client writes on."""
        self.begin_whole()

        self.judge_stop_of_gravel(self.start("ceph-stop-host", node=self.ceph.gravel.name).finish)

    def test_refused(self) -> None:
        """While gravel is off, nothing stops on slate."""
        self.begin_without_gravel()

        self.judge_refusal("ceph-stop-host", node=self.ceph.slate.name)

    def test_start(self) -> None:
        self.begin_without_gravel()

        self.start("ceph-start-host", node=self.ceph.gravel.name).finish()

        self.judge_whole()

    def test_abort(self) -> None:
        """A shutdown is aborted between the managers and the power. The restart starts the daemons on running hosts."""
        self.begin_whole()
        for node in self.ceph.monitors:
            node.run(SLOW_STOP)
        run = self.start("ceph-shutdown")
        self.assertEqual(run.follow(lambda: not self.ceph.running("osd") and not self.ceph.running("mgr")), "until")
        run.abort()
        self.assertEqual(self.ceph.servers_on(), self.ceph.servers, "hosts went off after the abort")
        for node in self.ceph.monitors:
            node.run(USUAL_STOP)

        self.start("ceph-restart").finish()

        self.judge_whole()
