"""The scripts of the working tree, without the server. With --record, these tests renew the answers of the fast tests."""
import json
import time
from typing import Any

from harness import REPOSITORY, ClusterTest, Host, expect, wait_for

from . import by_hand, layouts
from .cluster import CONFIG, DATA, PATRONICTL, Orchard
from .judge import Judge

ANSWERS = REPOSITORY / "src/test/resources/patroni/answers"
SHOW = "systemctl show --property=LoadState,MainPID,Environment,EnvironmentFiles,WantedBy,RequiredBy --"


class Scripts(ClusterTest):
    def install(self, layout: type[Orchard]) -> Judge:
        """Always a new cluster, so that apple leads."""
        self.spoil()
        self.cluster = self.use(layout)
        self.spoil()
        self.apple, self.pear, self.plum = self.cluster.voters
        return Judge(self, self.cluster)

    def script(self, host: Host, command: str, code: int = 0, says: str = "") -> None:
        name, *arguments = command.split()
        result = self.cluster.run_script(host, f"{name}.py", *arguments)
        assert result.code == code and says in result.out, f"{command} on {host} should exit with {code} and say '{says}': {result}"

    def close_stop_and_start(self, leader: Host) -> None:
        self.script(leader, "close")
        for name in "stop", "start":
            for host in self.cluster.nodes:
                self.script(host, name)
        wait_for("the end of the lock", lambda: "leader" not in self.cluster.keys())

    def expect_whole(self, judge: Judge) -> None:
        expect("a whole cluster", lambda: not self.cluster.faults(), 120, every=2)
        judge.whole()

    def save(self, name: str, answers: dict[str, Any]) -> None:
        lines = ",\n".join(f"{json.dumps(key)}: {json.dumps(value)}" for key, value in answers.items())
        self.record(ANSWERS / f"{name}.json", f"{{\n{lines}\n}}\n")

    def save_apis(self, name: str) -> None:
        if not self.fixtures.recording:
            return
        requests = {"cluster": "apple:8008/cluster", "config": "apple:8008/config", "list": "-d {} apple:2379/v3/cluster/member/list"}
        for host in self.cluster.voters:
            requests.update({f"{host} patroni": f"{host}:8008/patroni", f"{host} health": f"{host}:2379/health"})
        results = {key: self.cluster.client.attempt(f"curl -s -m 5 -w '%{{http_code}}' {request}") for key, request in requests.items()}
        self.save(name, {key: [int(result.out[-3:]), json.loads(result.out[:-3])] for key, result in results.items() if not result.code})

    def save_host(self, name: str, host: Host) -> None:
        files = [CONFIG, "/etc/default/etcd", f"{DATA}/postmaster.opts"]
        self.save(name, {**{f"{SHOW} {unit}": host.run(f"{SHOW} {unit}") for unit in ("patroni", "etcd")},
                         **{file: host.disk.read(file) for file in files if host.disk.path(file).exists()}})

    def test_operator_resumes_and_pauses_after_close(self) -> None:
        judge = self.install(Orchard)
        self.save_apis("plain")
        self.save_host("host", self.apple)
        self.close_stop_and_start(self.apple)
        by_hand.power_on(self.cluster)
        self.save_apis("closed")
        self.script(self.pear, "status", 2, "A shutdown has paused")

        by_hand.restart_with_care(self.cluster, self.apple)
        self.save_apis("resumed")
        self.script(self.pear, "status")

        self.apple.run(f"{PATRONICTL} pause --wait")
        self.save_apis("paused-again")
        self.close_stop_and_start(self.apple)
        self.script(self.pear, "open")
        assert json.loads(self.cluster.keys()["config"]).get("pause") is True, "the operator's pause is gone"
        self.apple.run(f"{PATRONICTL} resume --wait")
        self.expect_whole(judge)

    def test_no_successor_no_leader_no_quorum(self) -> None:
        self.install(Orchard)
        for host in self.pear, self.plum:
            self.cluster.reconfigure(host, {"nofailover": True})
        judge = Judge(self, self.cluster)
        self.save_apis("nofailover")
        self.script(self.pear, "may-stop apple", 2, "No replica can take over")

        self.apple.run("systemctl stop patroni")
        self.close_stop_and_start(self.pear)
        self.script(self.pear, "open")
        self.expect_whole(judge)

        for host in self.pear, self.plum:
            host.run("systemctl stop etcd")
        wait_for("the demotion of apple", lambda: self.cluster.sql(self.apple, "select pg_is_in_recovery()") == ["t"], every=3)
        self.save_apis("no-quorum")
        self.script(self.apple, "close", says="etcd has no quorum")

    def test_delayed_replica_is_not_promoted(self) -> None:
        judge = self.install(layouts.Asynchronous)
        self.save_apis("asynchronous")
        self.cluster.reconfigure(self.pear, {}, recovery_conf={"recovery_min_apply_delay": "1h"})
        wait_for("the delay", lambda: self.cluster.sql(self.pear, "show recovery_min_apply_delay") == ["1h"], every=2)
        self.cluster.writer.assert_writes()
        self.cluster.sql(self.apple, "select pg_logical_emit_message(true, 'ballast', repeat('x', 40000000))")
        self.script(self.pear, "healthy pear", 1, "MiB to replay")
        self.save_apis("delayed")

        self.script(self.apple, "drain apple")

        self.assertEqual(self.cluster.leader(), self.plum)
        self.cluster.reconfigure(self.pear, {})
        self.expect_whole(judge)
        self.save_apis("switched")

        self.script(self.plum, "drain plum")

        self.assertNotEqual(self.cluster.leader(), self.plum)
        self.expect_whole(judge)

    def test_scheduled_switchover_and_a_replica_that_does_not_start(self) -> None:
        judge = self.install(Orchard)
        self.apple.run(f"{PATRONICTL} switchover --force --master apple --candidate pear --scheduled 2099-01-01T00:00+00:00")
        self.script(self.apple, "may-stop apple", 1, "a switchover is scheduled")
        self.apple.run(f"{PATRONICTL} flush --force orchard switchover; {PATRONICTL} pause --wait")

        self.close_stop_and_start(self.apple)
        self.plum.run(f"mv {DATA}/pg_notify {DATA}/lost")
        self.script(self.pear, "open", 3, "PostgreSQL does not run on plum")
        self.plum.run(f"mv {DATA}/lost {DATA}/pg_notify")
        self.script(self.pear, "open")

        self.apple.run(f"{PATRONICTL} resume --wait")
        self.expect_whole(judge)

    def test_standby_names_of_postgresql(self) -> None:
        self.install(layouts.Asynchronous)
        self.cluster.sql(self.apple, "alter system set synchronous_standby_names = 'pear'")
        self.cluster.sql(self.apple, "select pg_reload_conf()")
        wait_for("a synchronous standby", lambda: "sync" in self.cluster.sql(self.apple, "select sync_state from pg_stat_replication"))
        self.save_apis("standby-names")

        self.script(self.apple, "may-stop plum")
        self.script(self.apple, "may-stop pear", 1, "Writes will stop")

        self.pear.run("systemctl stop patroni")
        stopped = time.time()
        expect("the client to stand still", lambda: self.cluster.writer.longest_pause(stopped) > 15, 30)

    def test_secured(self) -> None:
        judge = self.install(layouts.Secured)

        self.script(self.pear, "status")
        self.script(self.pear, "requirements shutdown")
        self.script(self.apple, "drain apple")
        self.script(self.apple, "healthy apple")
        self.close_stop_and_start(self.pear)
        self.script(self.plum, "open")
        self.expect_whole(judge)

        config = self.cluster.configuration(self.plum)
        config["ctl"] = {"authentication": {"username": "patroni", "password": "outdated"}}
        self.plum.disk.write(CONFIG, json.dumps(config))
        self.script(self.plum, "requirements shutdown", 1, "401")
        del config["restapi"]["cafile"]
        self.plum.disk.write(CONFIG, json.dumps(config))
        self.script(self.plum, "status", 69, "self-signed certificate")

    def test_standby_cluster_keeps_the_operators_pause(self) -> None:
        self.install(layouts.Standby)
        self.save_apis("standby")
        self.apple.run(f"{PATRONICTL} pause --wait")
        judge = Judge(self, self.cluster)
        self.close_stop_and_start(self.apple)
        by_hand.power_on(self.cluster)
        self.save_apis("standby-closed")

        self.script(self.pear, "open")

        self.expect_whole(judge)
        self.assertEqual(self.cluster.leader(), self.apple)

    def test_etcd_host_is_judged_by_its_etcd(self) -> None:
        judge = self.install(layouts.WithEtcdHost)
        self.save_apis("pair")
        self.save_host("etcd-host", self.plum)

        self.plum.run("systemctl stop etcd")
        self.script(self.plum, "healthy plum", 1)
        self.script(self.apple, "may-stop pear", 2, "no quorum")
        self.script(self.plum, "return plum")
        self.script(self.plum, "healthy plum")
        self.expect_whole(judge)

    def test_cascade_breaks_without_its_source(self) -> None:
        self.install(layouts.Cascade)
        self.save_apis("cascade")

        self.script(self.apple, "may-stop pear", 1, "plum loses the source")
        self.pear.run("systemctl stop patroni")
        self.script(self.apple, "status", 1, "plum does not stream")

    def test_priorities_of_patroni_4(self) -> None:
        self.install(layouts.Patroni4)
        self.save_apis("patroni-4")
        self.apple.run(f"{PATRONICTL} edit-config --force --set synchronous_mode=quorum")
        self.cluster.reconfigure(self.pear, {"failover_priority": 0})
        wait_for("a quorum with plum", lambda: "plum" in self.cluster.synchronous_standby())
        self.save_apis("quorum-commit")

        self.script(self.apple, "drain apple")

        self.assertEqual(self.cluster.leader(), self.plum)
