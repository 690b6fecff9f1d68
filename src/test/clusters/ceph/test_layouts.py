"""A shutdown, a restart and a rolling reboot in further layouts. Each file system and the gateways have a writing client."""
from harness import wait_for

from .cluster import Layout
from .steps import WholeCluster


class StandbyReplay(WholeCluster):
    layout = Layout(filesystems=("docs",), standby_replay=True)


class TwoFileSystems(WholeCluster):
    layout = Layout(filesystems=("docs", "homes"))


class Gateways(WholeCluster):
    layout = Layout(gateways=True)


class Stretched(WholeCluster):
    layout = Layout(stretched=True)

    def test_last_monitor_of_a_site(self) -> None:
        self.begin_whole()
        self.ceph.slate.run("systemctl stop ceph-mon@slate")
        wait_for("a quorum without slate", lambda: self.ceph.slate not in self.ceph.quorum(), every=3)
        self.record_answers("stretched", "status", "node ls", "osd dump", "mon dump", "osd tree")

        self.assertIn("west", self.judge_refusal("ceph-stop-host", node="gravel"))

        self.ceph.slate.run("systemctl start ceph-mon@slate")
