from replay import NOT_HERE, OK, UNKNOWN, Replay, recorded

STOP_POSTGRESQL = "/usr/lib/postgresql/15/bin/pg_ctl stop"
RECORD = {"leader": "apple", "ran": ["apple", "pear", "plum"], "paused": False, "pause": "on"}
RESUME = ("config", {"quiesce": None, "pause": None})


class Drain(Replay):
    def candidate(self, going="apple"):
        self.effects["switchover"] = lambda: self.become("switched")
        self.check(f"drain {going}", OK, "Switched over")
        return dict(self.changes)["switchover"].get("candidate")

    def test_a_replica_changes_nothing(self):
        self.given("plain")
        self.check("drain pear", OK, on="pear")
        self.assertEqual(self.changes, [])

    def test_the_synchronous_standby_takes_over(self):
        self.given("plain")
        self.assertEqual(self.candidate(), "pear")

    def test_patroni_chooses_if_every_replica_is_fit(self):
        self.given("asynchronous")
        self.assertIsNone(self.candidate())

    def test_a_replica_that_is_behind_or_barred_or_goes_too_is_passed_over(self):
        for state, going in ("delayed", "apple"), ("quorum-commit", "apple"), ("asynchronous", "apple pear"):
            self.given(state)
            self.assertEqual(self.candidate(going), "plum")

    def test_waits_for_a_synchronous_standby(self):
        self.given("plain")
        self.listed("pear")["role"] = "replica"
        self.effects["waiting"] = lambda: self.listed("plum").update(role="sync_standby")
        self.assertEqual(self.candidate(), "plum")

    def test_changes_nothing_without_a_successor(self):
        self.given("delayed")
        self.check("drain apple plum", UNKNOWN, "MiB to replay")
        self.assertEqual(self.changes, [])

    def test_believes_the_cluster_and_not_the_answer(self):
        self.given("plain")
        self.check("drain apple", UNKNOWN, "has not happened")


class Close(Replay):
    def test_the_leader_pauses_the_cluster_and_then_stops(self):
        self.given("plain")
        self.check("close", NOT_HERE, on="pear")
        self.check("close", OK)
        self.assertEqual(self.changes, [("config", {"pause": "on", "quiesce": RECORD}), STOP_POSTGRESQL])

    def test_a_second_call_keeps_the_record(self):
        self.given("closed")
        self.check("close", OK)
        self.assertEqual(self.settings["quiesce"], RECORD)

    def test_an_old_record_does_not_claim_the_operators_pause(self):
        self.given("paused-again")
        self.check("close", OK)
        self.check("open", OK, "pause stays")
        self.assertIs(self.settings["pause"], True)

    def test_finds_pg_ctl_without_bin_dir(self):
        self.given("plain")
        del self.config["postgresql"]["bin_dir"]
        self.check("close", OK)
        self.assertIn(STOP_POSTGRESQL, self.changes)

    def test_does_not_pause_if_pg_ctl_does_not_work(self):
        self.given("plain")
        self.exit_codes["pg_ctl"] = 127
        self.check("close", UNKNOWN, "the error of")
        self.assertEqual(self.changes, [])

    def test_a_refused_pause_holds_up_the_shutdown_except_on_battery(self):
        self.given("plain")
        self.refusals["config"] = 401, "not authenticated"
        self.check("close", UNKNOWN, "not authenticated")
        self.check("close", OK, "not paused", ON_BATTERY="yes")
        self.assertEqual(self.changes, [])

    def test_a_leader_that_keeps_its_lock_is_not_given_up_for_a_missing_answer(self):
        self.given("plain", pause=True)
        del self.answers["apple patroni"]
        self.check("close", NOT_HERE, on="pear")
        self.assertEqual(self.changes, [])

    def test_a_cluster_without_a_leader_is_paused_and_resumed(self):
        self.given("nofailover")
        self.unplug("apple")
        self.effects["waiting"] = lambda: self.listed("apple").update(role="replica")
        self.check("close", OK, on="pear")
        self.check("open", OK, on="pear")
        self.assertEqual(self.changes, [("config", {"pause": "on", "quiesce": {**RECORD, "leader": "", "ran": ["pear", "plum"]}}), RESUME])

    def test_without_a_quorum_a_remaining_primary_stops_first(self):
        self.given("no-quorum")
        self.refusals["config"] = 503, ""
        self.check("close", OK, "no quorum")
        self.assertEqual(self.changes, [])

        del self.answers["cluster"]
        self.own("apple")["role"] = "master"
        self.own("pear")["failsafe_mode_is_active"] = True
        self.check("close", NOT_HERE, on="pear")
        self.check("close", OK)
        self.assertEqual(self.changes, ["systemctl stop patroni", STOP_POSTGRESQL])


class Open(Replay):
    def start_apple(self, state):
        self.answers["apple patroni"] = recorded(state)["apple patroni"]

    def test_the_leader_starts_first_and_the_pause_ends_last(self):
        of_release_1_1 = {"pause": True, "quiesce": {"leader": "apple", "paused": False, "ran": RECORD["ran"]}}
        for settings in {}, of_release_1_1:
            self.given("closed", **settings)
            self.effects["restart"] = lambda: (self.start_apple("plain"), self.listed("apple").update(role="leader"))
            self.check("open", OK, on="plum")
            self.assertEqual(self.changes, [("restart", "apple"), ("restart", "pear"), ("restart", "plum"), RESUME])

    def test_no_replica_replaces_a_leader_that_does_not_come_back(self):
        for state in "closed", "standby-closed":
            self.given(state)
            self.unplug("apple")
            self.check("open", UNKNOWN, "stays paused", on="pear")
            self.assertEqual(self.changes, [])

    def given_the_operators_pause(self, *able_to_start):
        def restart():
            name = self.changes[-1][1]
            if name in able_to_start:
                self.answers[f"{name} patroni"] = recorded("standby")[f"{name} patroni"]

        self.given("standby-closed")
        self.effects = {"restart": restart, "failover": lambda: self.listed("apple").update(role="standby_leader")}

    def test_the_record_stays_until_each_replica_runs_or_is_skipped(self):
        self.given_the_operators_pause("apple", "pear")
        self.check("open", UNKNOWN, "does not run on plum")
        self.assertIn("quiesce", self.settings)

        self.check("open", OK, SKIPPED="plum")
        self.assertNotIn("quiesce", self.settings)

    def test_a_standby_leader_is_given_its_lock(self):
        self.given_the_operators_pause("apple", "pear", "plum")
        self.check("open", OK)
        self.assertEqual(self.changes[:3], [("restart", "apple"), ("failover", {"candidate": "apple"}), ("restart", "pear")])

    def test_an_outdated_record_is_only_removed(self):
        self.given("paused-again")
        self.check("open", OK)
        self.assertEqual(self.changes, [("config", {"quiesce": None})])


class Services(Replay):
    def test_patroni_stops_before_postgresql_and_starts_alone(self):
        self.given("plain")
        for name in "stop", "start", "return":
            self.check(f"{name} apple", OK)
        self.assertEqual(self.changes, ["systemctl stop patroni", STOP_POSTGRESQL] + ["systemctl start patroni"] * 2)

    def test_stop_needs_pg_ctl_only_while_postgresql_runs(self):
        self.given("plain")
        self.exit_codes["pg_ctl"] = 127
        self.check("stop apple", UNKNOWN)
        self.exit_codes["pgrep"] = 1
        self.check("stop apple", OK)
