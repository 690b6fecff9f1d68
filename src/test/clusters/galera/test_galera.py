"""Tests the mechanism of stacks from scripts. Quiesce gets the folder runbooks, which holds no diagram."""
import time

from harness import ClusterTest, Power, expect

from .cluster import Galera, form_cluster, invocation, rows

MAX_PAUSE_SECONDS = 15


class Scripts(ClusterTest):
    def setUp(self) -> None:
        self.cluster = self.use(Galera)
        self.nodes = self.cluster.nodes
        self.since = time.time()

    def judge_whole(self) -> None:
        assert self.cluster.is_whole(), "the cluster does not have three synced members"
        self.cluster.writer.assert_writes()
        for node in self.nodes:
            self.cluster.writer.assert_none_lost(lambda: rows(node))

    def cut_power_with_the_first_node_behind(self) -> None:
        self.nodes[0].cut_power()
        behind = time.time()
        expect("writes without db-1", lambda: len(self.cluster.writer.writes(behind)) > 20, timeout=60)
        for node in self.nodes[1:]:
            node.cut_power()

    def test_rolling_restart(self) -> None:
        self.quiesce()
        before, since = list(map(invocation, self.nodes)), time.time()

        self.start("galera-rolling-restart").finish()

        self.assert_power(self.nodes, self.since, [])
        self.assertFalse(set(before) & set(map(invocation, self.nodes)), "a node has kept its invocation id")
        self.judge_whole()
        self.cluster.writer.assert_no_pause(since, MAX_PAUSE_SECONDS)

    def test_check(self) -> None:
        """It runs while another run holds the lock."""
        self.start("galera-rolling-restart").plan()

        run = self.start("checks-version", node="db-2,db-3")
        run.finish()

        self.assertEqual({answer["node"]: answer["sentence"] for answer in run.detail()["answers"]},
                         {node.name: node.run("mariadb --version").strip() for node in self.nodes[1:]})

    def test_shutdown_and_restart(self) -> None:
        self.start("galera-shutdown").finish()
        self.assert_power(self.nodes, self.since, [Power.HALTED])

        self.start("galera-restart").finish()

        self.judge_whole()

    def test_power_cut(self) -> None:
        self.quiesce()
        self.cut_power_with_the_first_node_behind()

        self.start("galera-restart").finish()

        self.judge_whole()

    def test_down(self) -> None:
        """With all hosts up and MariaDB stopped everywhere, the state is Down."""
        operator, path = self.quiesce().operator, f"clusters/{self.cluster.name}"
        for node in self.nodes:
            node.run("systemctl stop mariadb")

        operator.post(f"{path}/check")
        expect("the state Down", lambda: str(operator.get(path)["state"]) == "serves-no-data", timeout=60)

        self.start("galera-restart").finish()
        self.judge_whole()

    def test_syntax_error(self) -> None:
        disk, script = self.quiesce().host.disk, "/etc/quiesce/runbooks/scripts/galera/return.sh"
        text = disk.read(script)
        disk.write(script, text + "if true; then\n")
        try:
            expect("a blocked plan", lambda: "syntax error" in str(self.start("galera-service-restart", True, node="db-2").findings("blocks")), every=5)
        finally:
            disk.write(script, text)

    def test_power_cut_careless(self) -> None:
        self.cut_power_with_the_first_node_behind()
        with self.must_fail("acknowledged writes are lost"):
            self.cluster.boot()
            form_cluster(self.nodes[0])
            self.cluster.writer.assert_none_lost(lambda: rows(self.nodes[0]))
