"""Every script, on what the tools of a real cluster have answered."""
from replay import CRITICAL, FAILED, NOT_HERE, OK, UNKNOWN, WARNING, Replay

QUORUM = "corosync-quorumtool"


class Status(Replay):
    def test_a_whole_cluster_is_ok(self):
        for recording in "whole.status", "primary.status":
            self.given(recording)
            self.check("status", OK)

    def test_a_missing_primary_warns_but_not_on_battery(self):
        self.given("no-primary.status")
        self.assertEqual(self.check("status", WARNING, "battery: note"), ["ledger has no primary"])

    def test_what_follows_a_disabled_resource_is_no_fault(self):
        self.given("disabled.status")
        self.check("status", OK)

    def test_an_offline_node_warns_also_on_battery(self):
        self.given("one-off.status")
        self.check("status", WARNING, "remedy: pacemaker-start-host thyme")
        self.assertNotIn("battery", self.output)

    def test_a_closed_cluster_offers_the_restart(self):
        self.given("closed.status")
        self.check("status", CRITICAL, "remedy: pacemaker-restart")

    def test_a_lost_quorum_is_critical(self):
        self.given("no-quorum.status")
        self.check("status", CRITICAL, "no quorum")

    def test_a_stopped_node_passes_the_question_on_with_the_error(self):
        self.given("stopped.status")
        self.check("status", NOT_HERE, "exit code 102", "not connected")

    def test_an_old_pacemaker_is_named(self):
        self.given("whole.status")
        self.fails("crm_mon", 64, "crm_mon: unrecognized option '--output-as=xml'")
        self.check("status", UNKNOWN, "2.0.3", "unrecognized option")

    def test_what_is_not_understood_is_unknown(self):
        for program, pattern, replacement in (("crm_mon", '(?<=role=")Started', "Dormant"), ("crm_mon", "^", "Oops"),
                                              ("crm_simulate", "(?s).+", "Oops")):
            self.given("whole.status")
            self.edit(program, pattern, replacement)
            self.check("status", UNKNOWN, program, replacement)


class MayStop(Replay):
    def test_a_group_and_a_primary_can_move(self):
        for recording in "whole.may-stop", "primary.may-stop":
            self.given(recording)
            self.check("may-stop clover", OK)

    def test_the_primary_waits_for_a_copy_that_can_be_promoted(self):
        self.given("banned.may-stop")
        self.assertEqual(self.check("may-stop clover", CRITICAL, "wait: yes"), ["the primary of ledger"])

    def test_the_role_names_of_older_versions_count_too(self):
        self.given("banned.may-stop")
        self.edit("crm_mon", '"Promoted"', '"Master"')
        self.edit("crm_mon", '"Unpromoted"', '"Slave"')
        self.check("may-stop clover", CRITICAL, "ledger has no primary")

    def test_a_refusal_for_the_quorum_names_the_node_to_start(self):
        self.given("one-off.may-stop")
        self.assertEqual(self.check("may-stop daisy", CRITICAL, "advice: Start"), ["thyme is offline"])

    def test_a_namesake_in_another_domain_is_not_taken_for_a_member(self):
        self.given("whole.may-stop")
        self.check("may-stop clover.west", UNKNOWN, "no node clover.west", NODES="clover 10.77.0.11\nclover.west 10.78.0.11")

    def test_votes_of_long_node_ids_count(self):
        self.given("one-off.may-stop")
        self.assertRegex(self.calls_of(QUORUM)[0]["out"], r"\n\d{10} ")
        self.check("may-stop daisy", CRITICAL, "Votes that stay: 1, needed: 2")

    def test_an_online_node_without_votes_is_unknown(self):
        self.given("whole.may-stop")
        self.edit(QUORUM, "1084783011", "0x40a87da3")
        self.check("may-stop clover", UNKNOWN, "0x40a87da3")

    def test_corosyncs_error_is_shown(self):
        self.given("whole.may-stop")
        self.fails(QUORUM, 1, "Cannot initialize CMAP service")
        self.check("may-stop clover", UNKNOWN, "CMAP")

    def test_an_unclean_node_forbids_it(self):
        self.given("unclean.may-stop")
        self.check("may-stop thyme", CRITICAL, "thyme is unclean")

    def test_it_names_a_service_that_is_down(self):
        self.given("broken.may-stop")
        self.assertIn("till", self.check("may-stop clover", WARNING, "till is stopped"))


class Reboot(Replay):
    def test_the_busy_node_goes_last(self):
        for recording, held in ("whole.last", "address, till"), ("primary.last", "the primary of ledger"):
            self.given(recording)
            self.check("last", OK)
            self.assertEqual(self.output.splitlines()[1:], [f"node: clover: runs {held}"])

    def test_the_drain_keeps_each_value_before_it_replaces_it(self):
        self.given("transient.drain")
        self.check("drain clover", OK)
        self.assertEqual(self.changes, ["nodes clover quiesce-standby unset", "nodes clover standby on",
                                        "status clover quiesce-standby off", "status clover standby on"])

    def test_the_return_puts_both_values_back(self):
        self.given("transient.return")
        self.check("return clover", OK)
        self.assertEqual(self.changes, ["start pacemaker", "nodes clover standby --delete", "nodes clover quiesce-standby --delete",
                                        "status clover standby off", "status clover quiesce-standby --delete"])

    def test_a_node_is_drained_only_after_the_move(self):
        self.given("transient.drained")
        self.check("drained clover", OK)

        self.given("transient.drained")
        for later in self.calls_of("cibadmin")[1:]:
            self.calls.remove(later)
        self.check("drained clover", WARNING, "still moving")

    def test_a_service_that_is_down_ends_the_wait(self):
        for recording, outage in ("broken.drained", "till is stopped"), ("banned.drained", "ledger has no primary"):
            self.given(recording)
            self.assertIn(outage, self.check("drained clover", CRITICAL, "wait: no"))

    def test_a_node_is_healthy_once_all_has_started(self):
        self.given("closed.healthy")
        self.check("healthy clover", OK)

    def test_a_copy_without_a_primary_is_not_healthy(self):
        self.given("no-primary.healthy")
        self.assertEqual(self.check("healthy clover", WARNING), ["ledger has no primary"])


class ShutdownAndRestart(Replay):
    def test_a_cluster_is_closed_with_or_without_a_quorum(self):
        for recording in "whole.close", "no-quorum.close":
            self.given(recording)
            self.check("close", OK, "No resource runs")
            self.assertEqual(self.changes, ["crm_config quiesce-stop-all-resources unset", "crm_config stop-all-resources true"])

    def test_an_unmanaged_resource_is_refused_except_on_battery(self):
        self.given("unmanaged.close")
        self.check("close", FAILED, "till (unmanaged)")
        self.assertEqual(self.changes, [])

        self.given("unmanaged.close")
        self.check("close", OK, "cannot stop", "till", ON_BATTERY="yes")

    def test_a_node_that_cannot_be_fenced_is_refused_except_on_battery(self):
        self.given("unclean.close")
        self.check("close", FAILED, "thyme is unclean")

        self.given("unclean.close")
        self.check("close", OK, "thyme is unclean", ON_BATTERY="yes")
        self.assertLess(self.seconds, 300)

    def test_without_pacemaker_only_the_last_node_goes_on_and_only_on_battery(self):
        self.given("stopped.status")
        self.check("close", NOT_HERE, ON_BATTERY="yes")
        self.check("close", NOT_HERE, NODE="thyme")
        self.check("close", OK, NODE="thyme", ON_BATTERY="yes")

    def test_the_restart_starts_pacemaker_and_then_the_resources(self):
        self.given("closed.start", "closed.open")
        self.check("start clover", OK)
        self.assertEqual(self.changes, ["start corosync", "start pacemaker", "enable pacemaker"])
        self.check("open", OK)
        self.assertEqual(self.changes, ["crm_config stop-all-resources --delete", "crm_config quiesce-stop-all-resources --delete"])

    def test_the_restart_waits_for_each_node_that_was_not_skipped(self):
        self.given("one-off.status")
        self.check("open", FAILED, "thyme")
        self.check("open", OK, SKIPPED="thyme")


class Preflight(Replay):
    def test_the_tested_layout_has_no_warning(self):
        for script in "layout", "requirements":
            self.given(f"whole.{script}")
            self.check(f"{script} shutdown", OK)
            self.check(f"{script} reboot clover", OK)

    def test_untested_quorum_options_are_named(self):
        self.given("whole.layout")
        self.edit(QUORUM, "Flags:.*", "Flags:            Quorate LastManStanding AutoTieBreaker Qdevice ")
        self.assertEqual(self.check("layout shutdown", WARNING), ["a quorum device", "auto_tie_breaker", "last_man_standing"])

    def test_the_plan_says_what_the_shutdown_cannot_stop(self):
        self.given("unmanaged.requirements")
        self.assertEqual(self.check("requirements shutdown", WARNING), ["till (unmanaged)"])
        self.given("unclean.requirements")
        self.check("requirements shutdown", WARNING, "thyme is unclean")

    def test_a_slow_node_is_no_reason_for_a_warning(self):
        self.given("whole.cold-boot")
        self.check("cold-boot shutdown", OK, "a slow one is not fenced")

    def test_the_shutdown_disables_pacemaker_unless_the_operator_has(self):
        self.given("closed.stop")
        self.check("stop clover", OK)
        self.assertEqual(self.changes, ["disable pacemaker"])

        self.edit("systemctl is-enabled", "enabled", "disabled")
        self.check("stop clover", OK)
        self.assertEqual(self.changes, [])

    def test_a_unit_that_cannot_be_disabled_holds_up_no_shutdown_on_battery(self):
        self.given("closed.stop")
        self.fails("systemctl disable", 1, "Failed to disable unit: Read-only file system")
        self.check("stop clover", FAILED, "Read-only file system")
        self.check("stop clover", OK, ON_BATTERY="yes")

    def test_the_first_pacemaker_starts_only_when_corosync_sees_all_nodes(self):
        self.given("closed.start", "one-off.may-stop")
        self.edit("corosync-cpgtool", "crmd", "other")
        self.check("start clover", FAILED, "only 2 of 3 nodes")
        self.assertEqual(self.changes, ["start corosync"])

        self.check("start clover", OK, SKIPPED="thyme")

    def test_corosync_s_file_says_whether_the_restart_waits_for_a_node_that_is_left_out(self):
        for option, waits in (("", False), ("# wait_for_all: 1", False), ("two_node: 1", True), ("two_node: 1\nwait_for_all: 0", False),
                              ("device {\nnet {\nhost: q\n}\n}\nwait_for_all: 1", True)):
            with self.subTest(option):
                self.given("unclean.cold-boot")
                self.edit("cat", "corosync_votequorum", f"corosync_votequorum\n{option}")
                self.check("cold-boot shutdown", WARNING, "because of wait_for_all" if waits else "will fence", SKIPPED="thyme")

    def test_a_node_that_is_left_out_will_be_fenced_or_waited_for(self):
        self.given("unclean.cold-boot")
        self.check("cold-boot shutdown", WARNING, "will fence thyme", SKIPPED="thyme")
        self.edit("cat", "corosync_votequorum", "corosync_votequorum\nwait_for_all: 1")
        self.check("cold-boot shutdown", WARNING, "no quorum until thyme is back", SKIPPED="thyme")
