from replay import CRITICAL, OK, UNKNOWN, WARNING, Replay

ONE_COPY = "only one copy of the data stays in service"


class MayStop(Replay):
    def test_one_of_three_may_go_and_two_may_not(self):
        for state in "plain", "asynchronous", "standby", "patroni-4", "quorum-commit":
            self.given(state, synchronous_mode_strict=True)
            self.check("may-stop apple", OK, on="plum")
            self.check("may-stop plum", OK)
            self.check("may-stop pear plum", CRITICAL, "no quorum")

    def test_a_host_that_is_down_may_go_but_no_other(self):
        self.given("plain")
        self.unplug("plum")
        self.check("may-stop plum", OK)
        self.check("may-stop pear", CRITICAL, "no quorum")

    def test_a_vote_belongs_to_the_host_with_its_address_whatever_its_name(self):
        self.given("plain")
        for member in self.answers["list"][1]["members"]:
            member["name"] = {"pear": "plum", "plum": "pear"}.get(member["name"], member["name"])
        self.unplug("plum")
        self.check("may-stop pear", CRITICAL, "no quorum")

    def test_a_scheduled_switchover_is_a_warning(self):
        self.given("plain")
        self.answers["cluster"][1]["scheduled_switchover"] = {"at": "2099-01-01T00:00:00+00:00", "from": "apple"}
        self.assertEqual(self.check("may-stop plum", WARNING, "2099"), ["a switchover is scheduled"])

    def test_a_pause_is_read_as_patroni_reads_it(self):
        self.given("plain", pause=True)
        self.check("may-stop plum", CRITICAL, "paused")
        self.given("plain", pause="off")
        self.check("may-stop plum", OK)

    def test_a_cascade_does_not_stay_in_service_without_its_source(self):
        self.given("cascade")
        self.assertEqual(self.check("may-stop pear", WARNING), ["plum loses the source of its cascade", ONE_COPY])
        self.check("may-stop apple", OK, on="pear")

    def test_a_replica_that_is_behind_has_the_name_that_stack_yml_lists_as_passing(self):
        self.given("delayed")
        self.assertEqual(self.check("may-stop apple", WARNING, on="plum"), ["pear is behind"])


class Commits(Replay):
    def test_they_stop_in_a_strict_pair_whichever_member_goes(self):
        self.given("pair")
        self.roles["plum"] = "etcd-only"
        self.assertEqual(self.check("may-stop pear", WARNING, "can go on"), [ONE_COPY])
        self.settings["synchronous_mode_strict"] = True
        for node in "apple", "pear":
            self.assertEqual(self.check(f"may-stop {node}", WARNING, "Writes will stop"), ["commits stop", ONE_COPY])

    def test_strict_mode_cannot_rely_on_a_cascade_or_a_barred_replica(self):
        self.given("cascade", synchronous_mode_strict="on")
        self.check("may-stop pear", WARNING, "Writes will stop")
        for tags in {"nosync": True}, {"sync_priority": 0}:
            self.given("patroni-4", synchronous_mode_strict=True)
            self.tag("plum", **tags)
            self.check("may-stop pear", WARNING, "Writes may stop")

    def test_standby_names_in_the_dynamic_configuration(self):
        for names, code in {"Pear": WARNING, "pear, plum": OK, "*": OK, "2 (*)": WARNING, 'ANY 1 ("pear", "plum")': OK,
                            "FIRST 2 (apple,pear,plum)": WARNING, "most (pear)": UNKNOWN}.items():
            with self.subTest(names):
                self.given("asynchronous", postgresql={"parameters": {"synchronous_standby_names": names}})
                self.check("may-stop pear", code, "" if code == OK else names)

    def test_standby_names_that_only_postgresql_knows(self):
        self.given("standby-names")
        self.check("may-stop plum", OK)
        self.check("may-stop pear", WARNING, "Writes will stop")
        self.check("may-stop apple", WARNING, "Writes may stop")
        self.settings["postgresql"]["parameters"]["synchronous_commit"] = "local"
        self.check("may-stop pear", WARNING, "Writes may stop")


class Successor(Replay):
    def test_the_leader_may_not_go_if_all_replicas_have_nofailover(self):
        self.given("nofailover")
        self.assertEqual(self.check("may-stop apple", CRITICAL, "No replica can take over"), ["pear", "plum"])
        self.check("may-stop pear", OK)

    def test_tags_and_the_watchdog_count_as_in_patroni(self):
        for own, code in ({"tags": {"failover_priority": 0}}, CRITICAL), ({"tags": {"failover_priority": 0, "nofailover": False}}, OK), \
                ({"tags": {"nosync": True}}, CRITICAL), ({"watchdog_failed": True}, CRITICAL), ({"tags": {"failover_priority": "low"}}, UNKNOWN):
            with self.subTest(own):
                self.given("patroni-4")
                self.tag("plum", nofailover=True)
                self.own("pear").update(own)
                self.check("may-stop apple", code)

    def test_the_leader_may_not_go_together_with_its_synchronous_standby(self):
        self.given("plain")
        del self.config["etcd3"]
        self.check("may-stop apple pear", CRITICAL, "not a synchronous standby")

    def test_a_synchronous_standby_cluster_switches_over_only_since_3_2(self):
        self.given("standby", synchronous_mode=True)
        self.check("may-stop apple", CRITICAL, "before 3.2")
        self.given("patroni-4", standby_cluster={"host": "press"})
        self.check("may-stop apple", OK)
