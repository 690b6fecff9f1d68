"""status, last, healthy, and the pre-flight checks."""
import json

from replay import CRITICAL, NOT_HERE, OK, UNKNOWN, WARNING, Replay


class Status(Replay):
    def test_a_whole_cluster_is_ok_in_every_layout(self):
        for state in "plain", "asynchronous", "cascade", "standby", "standby-names", "patroni-4", "quorum-commit":
            with self.subTest(state):
                self.given(state)
                self.check("status", OK, "apple leads")
                self.check("healthy plum", OK, on="plum")
                self.check("last", OK, "node: apple")

    def test_a_dead_member_does_not_count_although_the_leader_still_lists_it(self):
        self.given("plain")
        self.unplug("plum")
        self.assertEqual(self.check("status", WARNING, "Connection refused"), ["plum does not stream", "etcd on plum is not healthy"])
        self.assertNotIn("battery: note", self.output)
        self.check("status", OK, SKIPPED="plum")

    def test_a_cascade_counts_only_if_its_source_streams(self):
        self.given("cascade")
        del self.own("apple")["replication"]
        self.assertEqual(self.check("status", WARNING), ["pear does not stream", "plum does not stream"])

    def test_the_tag_nostream_is_no_fault(self):
        self.given("patroni-4")
        self.own("plum")["replication_state"] = "in archive recovery"
        self.check("status", WARNING, "plum does not stream")
        self.tag("plum", nostream=True)
        self.check("status", OK)

    def test_a_shutdown_is_reported_only_while_it_is_in_effect(self):
        self.given("closed")
        self.check("status", CRITICAL, "remedy: patroni-restart")
        self.given("resumed")
        self.check("status", OK)
        self.given("paused-again")
        self.check("status", OK, "An operator has paused")
        self.given("paused-again", pause="on")
        self.check("status", WARNING, "nothing would fail over")

    def test_a_lost_quorum_is_critical(self):
        self.given("no-quorum")
        self.check("status", CRITICAL, "no quorum")

    def test_commits_that_wait_are_only_a_note_on_battery(self):
        self.given("asynchronous", postgresql={"parameters": {"synchronous_standby_names": "barman"}})
        self.assertEqual(self.check("status", WARNING, "battery: note"), ["no commit returns"])

    def test_what_is_not_understood_is_unknown_with_the_real_error(self):
        self.given("plain", synchronous_mode="sometimes")
        self.check("status", UNKNOWN, "'sometimes'")
        self.given("plain")
        self.answers["list"] = 401, "user name is empty"
        self.check("status", UNKNOWN, "user name is empty")
        self.listed("plum")["role"] = "witness"
        self.check("status", NOT_HERE, "'witness'")
        del self.listed("plum")["role"]
        self.check("status", UNKNOWN, "KeyError: 'role'")


class Healthy(Replay):
    def test_waits_for_the_replay_unless_the_replica_may_not_lead(self):
        self.given("delayed")
        self.assertEqual(self.check("healthy pear", WARNING, "MiB to replay", on="pear"), ["pear is behind"])
        self.tag("pear", nofailover=True)
        self.check("healthy pear", OK, on="pear")

    def test_waits_for_the_cascade_below(self):
        self.given("cascade")
        del self.own("pear")["replication"]
        self.assertEqual(self.check("healthy pear", WARNING, on="pear"), ["plum does not stream"])

    def test_waits_for_etcd_and_patroni(self):
        self.given("plain")
        del self.answers["plum health"]
        self.check("healthy plum", WARNING, "etcd on plum", on="plum")
        del self.answers["plum patroni"]
        self.check("healthy plum", WARNING, "Connection refused", on="plum")


class EtcdHost(Replay):
    def test_only_the_role_tells_it_from_a_dead_member(self):
        self.given("pair")
        self.check("status", WARNING, "role etcd-only")
        self.roles["plum"] = "etcd-only"
        self.check("status", OK)
        self.check("may-stop plum", OK)

    def test_it_passes_on_what_is_about_the_cluster(self):
        self.given("pair", "etcd-host")
        for command in "status", "last", "may-stop pear", "layout shutdown", "close", "open":
            self.check(command, NOT_HERE, "only etcd", on="plum")

    def test_it_is_judged_by_its_etcd(self):
        self.given("pair", "etcd-host")
        for name in "drain", "stop", "start", "healthy":
            self.check(f"{name} plum", OK, on="plum")
        self.assertEqual(self.changes, ["systemctl start --no-block etcd"])
        del self.answers["plum health"]
        self.check("healthy plum", WARNING, on="plum")
        self.assertEqual(self.check("requirements shutdown", WARNING, on="plum"), ["role", "etcd"])

    def test_a_database_whose_configuration_is_not_found_is_not_taken_for_one(self):
        self.given("plain", "etcd-host")
        self.roles["apple"] = "etcd-only"
        self.exit_codes["pgrep"] = 0
        for name in "drain", "stop", "healthy":
            self.check(f"{name} apple", UNKNOWN, "patroniConfig")

    def test_its_vote_must_be_found(self):
        self.given("pair")
        self.check("may-stop witness", UNKNOWN, "votes", NODES="apple 10.77.0.11\npear 10.77.0.12\nwitness 192.0.2.1 etcd-only")


class Configuration(Replay):
    def test_the_variables_of_the_unit_count(self):
        self.given("plain")
        del self.config["name"]
        self.check("drain pear", UNKNOWN, "setting name", on="pear")
        self.host["/etc/patroni_env.conf"] = 'PATRONI_NAME="pear"\n'
        self.check("drain pear", OK, "pear is a replica", on="pear")

    def test_a_directory_is_merged_in_the_order_of_its_files(self):
        self.given("plain")
        self.host["/etc/patroni/local.yml"] = json.dumps({"name": "pear"})
        self.check("drain pear", OK, "pear is a replica", FACT_PATRONICONFIG="/etc/patroni")

    def test_every_way_to_name_etcd_works(self):
        for etcd in {"hosts": ["10.77.0.11", "10.77.0.12"]}, {"hosts": "'10.77.0.11:2379','10.77.0.12'"}, {"proxy": "http://a:b@10.77.0.12"}:
            self.given("plain")
            self.config["etcd3"] = etcd
            del self.answers["apple health"]
            self.assertEqual(self.check("status", WARNING), ["etcd on apple is not healthy"])

    def test_a_certificate_that_cannot_be_loaded_is_named(self):
        self.given("plain")
        self.config["restapi"].update(certfile="/etc/api.pem", cafile="/etc/ca.pem", verify_client="required")
        self.check("status", NOT_HERE, "/etc/api.pem")


class Preflight(Replay):
    def test_tested_layouts_have_no_warning(self):
        for state in "plain", "cascade", "standby", "patroni-4":
            self.given(state)
            for command in "layout shutdown", "requirements shutdown", "requirements reboot apple":
                self.check(command, OK)
            self.assertEqual(self.changes, [])

    def test_untested_layouts_are_named_and_change_no_other_check(self):
        self.given("quorum-commit")
        self.config.update(citus={"group": 0}, consul=self.config.pop("etcd3"))
        self.own("pear")["patroni"]["version"] = "5.0.0"
        del self.roles["plum"]
        self.assertEqual(self.check("layout shutdown", WARNING), [
            "consul as the DCS, whose quorum is not checked", "Patroni 5", "Citus", "quorum commit", "a member that matches no node of the inventory"])
        for command in "status", "may-stop pear", "healthy apple":
            self.check(command, OK)

    def test_the_plan_names_what_a_shutdown_or_its_restart_would_lack(self):
        self.given("standby")
        self.unit("patroni", MainPID=0)
        self.unit("etcd", WantedBy="")
        self.exit_codes["pg_ctl"] = 127
        self.refusals["config"] = 403, "Access is denied"
        self.tag("apple", nofailover=True)
        self.assertEqual(self.check("requirements shutdown", WARNING, "Access is denied"), ["patroni-unit", "etcd-at-boot", "pg_ctl", "api", "leader"])

    def test_the_plan_says_if_the_cluster_has_no_leader_or_cannot_be_paused(self):
        self.given("no-quorum")
        self.assertEqual(self.check("requirements shutdown", WARNING), ["leader"])
        self.unplug("apple")
        self.assertEqual(self.check("requirements shutdown", WARNING), ["pause"])

    def test_the_plan_names_a_backlog_that_would_hold_up_the_run(self):
        self.given("delayed")
        self.assertEqual(self.check("requirements reboot pear", WARNING, on="pear"), ["backlog"])

    def test_the_plan_names_an_etcd_whose_vote_is_not_found(self):
        self.given("plain")
        self.assertEqual(self.check("requirements reboot db", WARNING, NODE="db", NODES="db 192.0.2.1"), ["etcd-vote"])
