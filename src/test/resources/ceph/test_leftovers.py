"""What administrators leave behind, on the answers that a real cluster gave in those states."""
import json
import unittest
from unittest import mock

from bed import Bed, cluster, names, script, text
from test_may_stop import ask, only_pg, without_cephfs

OK, WARNING, CRITICAL, UNKNOWN = range(4)
cephcli, plugin, spare = script("cephcli"), script("plugin"), script("spare")
FS_FLAGS = {"joinable": (1, "false"), "allow_standby_replay": (32, "true")}


class Replay(unittest.TestCase):
    """Runs a script's main against `bed`. Changes take effect there and are listed, unless their words are in `ignored`."""

    def given(self, bed):
        self.bed, self.changes, self.ignored, self.silent = bed, [], "nothing", []
        for patch in (mock.patch.object(cephcli, "_way", [[]]), mock.patch.object(cephcli, "_by_session", self.answers),
                      mock.patch.object(script("inventory"), "read", return_value=bed.inventory),
                      mock.patch("time.sleep"), mock.patch("time.monotonic", side_effect=range(0, 10**6, 10)), mock.patch("sys.stderr")):
            patch.start()
            self.addCleanup(patch.stop)
        return bed

    def main(self, name, *arguments):
        return script(name).main(list(arguments))

    def answers(self, _, commands):
        return [self.answer(command[5:-2]) if command[2] == "ceph" else plugin.Answer(0, text("rbd-ls.json"), "") for command in commands]

    def answer(self, words):
        line = " ".join(words)
        if words[0] == "tell" and words[1] in self.silent:
            return plugin.Answer(124, "", "")
        if line in self.bed.answers:
            return plugin.Answer(0, json.dumps(self.bed[line]), "")
        if words[0] != "tell" and self.ignored not in line:
            self.changes.append(" ".join(words[:2]) if words[0] == "config-key" else line)
            self.change(*words)
        return plugin.Answer(0, {"dump_watchers": text("dump-watchers.txt"), "ls": "[]"}.get(words[-1], "{}"), "")

    def change(self, topic, verb, name, *values):
        if topic == "config-key":
            self.bed.answers[cluster.RECORD] = {name: values[0]} if values else {}
        elif verb == "unset-group":
            for osd in self.bed[cluster.OSDS]["osds"]:
                osd["state"] = [flag for flag in osd["state"] if flag != name or f"osd.{osd['osd']}" not in values]
        elif topic == "mds":
            self.bed.docs(info={})
        elif values[0] == "down":
            self.bed.docs(max_mds=int(values[1] == "false"), info={})
        else:
            (bit, when), docs = FS_FLAGS[values[0]], self.bed.filesystems()[name]
            docs.update(flags=docs["flags"] & ~bit | bit * (values[1] == when),
                        info={gid: mds for gid, mds in docs["info"].items() if mds["state"] != "up:standby-replay"})


class StandbyReplay(Replay):
    def setUp(self):
        self.given(Bed().given("standby-replay"))

    def test_it_is_recorded_and_off_before_a_rank_stops_and_back_before_the_record_goes(self):
        for name in "take-cephfs-down", "record-state", "take-cephfs-down", "restore":
            self.main(name)

        self.assertEqual(self.changes, ["config-key set", "fs set docs allow_standby_replay false", "fs set docs down true", "config-key set",
                                        "fs set docs down false", "fs set docs allow_standby_replay true", "config-key rm"])

    def test_no_rank_stops_while_a_follower_is_left_but_a_shutdown_on_battery_goes_on(self):
        self.ignored = "allow_standby_replay"

        self.assertRaises(plugin.Failure, self.main, "take-cephfs-down")
        with mock.patch.dict("os.environ", QUIESCE_ON_BATTERY="yes"):
            self.assertIn("stays up", self.main("take-cephfs-down"))
        self.assertEqual(self.changes, ["config-key set"])

    def test_it_stays_recorded_and_shown_until_it_is_on_again(self):
        self.main("take-cephfs-down")
        self.ignored = "allow_standby_replay"

        self.assertRaises(plugin.Failure, self.main, "restore")
        result = self.main("check-flags", "--only=cephfs")
        self.assertEqual((names(result), result.remedy), (["standby-replay of CephFS docs is off"], "ceph-restart"))
        self.assertIn("battery: note", result.lines())

    def test_a_new_file_system_of_the_same_name_does_not_get_it(self):
        self.main("take-cephfs-down")
        self.bed[cluster.FILESYSTEMS]["filesystems"][0]["id"] += 1

        self.assertNotIn("standby-replay", self.main("restore"))


class Namesake(Replay):
    def setUp(self):
        bed = self.given(Bed().given("namesake"))
        self.sessions = [each for each in bed["tell mds.docs:0 session ls"] if each["client_metadata"]["entity_id"] == "slate"]
        bed.answers["tell mds.slate-b session ls"] = self.sessions

    def mounts(self):
        with mock.patch.object(script("clients"), "host_name", lambda address, _: address):
            return [name for name in names(self.main("check-no-clients")) if "CephFS" in name]

    def test_a_client_with_the_name_and_the_address_of_a_manager_is_waited_for(self):
        self.assertEqual(self.mounts(), ["CephFS docs on 10.77.0.13"])

    def test_the_manager_itself_is_no_client_if_a_monitor_says_so(self):
        self.sessions.remove(max(self.sessions, key=lambda session: session["id"]))
        self.assertEqual(self.mounts(), [])

        self.silent = self.bed.quorum()
        self.assertEqual(len(self.mounts()), 1)


class Flags(Replay):
    def test_nodown_refuses_a_host_wherever_it_is_set_and_also_after_the_drain(self):
        device_class = Bed().given("nodown")["osd tree"]["nodes"][-1]["device_class"]
        for place in ({"crush_node_flags": {"default": ["nodown"]}}, {"crush_node_flags": {"gravel": ["nodown"]}},
                      {"device_class_flags": {device_class: ["nodown"]}}, {"flags_set": ["nodown"]}):
            bed = without_cephfs().given("nodown")
            bed[cluster.OSDS].update({"crush_node_flags": {}, **place})

            for result in ask(bed, "gravel"), ask(bed.stopped(3, 4), "gravel"):
                self.assertEqual(result.status, CRITICAL, place)
                self.assertIn("ceph osd unset", result.advice)

    def test_nodown_elsewhere_refuses_only_if_it_hides_a_dead_osd(self):
        bed = self.given(without_cephfs().osd(3, state=["exists", "up", "nodown"]))
        self.assertEqual([ask(bed, host).status for host in ("gravel", "slate")], [CRITICAL, WARNING])

        self.silent = ["osd.3"]
        self.assertEqual(ask(bed, "slate").status, CRITICAL)

    def test_the_state_does_not_believe_the_map_under_nodown(self):
        self.given(Bed().given("nodown"))
        self.assertEqual([self.main(name).status for name in ("check-data", "check-flags")], [OK, WARNING])

        self.silent = ["osd.3", "osd.4"]
        result = self.main("check-data")
        self.assertEqual((result.status, names(result)), (CRITICAL, self.silent))

    def test_pause_refuses_a_shutdown_under_clients_but_not_on_battery(self):
        self.given(Bed())[cluster.OSDS]["flags_set"] += ["pauserd", "pausewr"]

        self.assertEqual(self.main("check-unknown-clients").status, CRITICAL)
        with mock.patch.dict("os.environ", QUIESCE_ON_BATTERY="yes"):
            self.assertEqual(self.main("check-unknown-clients").status, OK)
        self.main("take-cephfs-down")
        self.assertEqual(self.changes, [])

    def test_a_wait_names_the_pool_the_osd_and_the_flag_that_hold_it_up(self):
        bed = only_pg(Bed(), "active+undersized", [0, 1]).osd(3, up=0, state=["exists", "noup"])

        self.assertRegex(script("causes").decide(bed, plugin.Result(CRITICAL, "")).sentence, "pool vms.*osd.3 is down.*noup")
        self.assertIn("noup is set on osd.3", script("check-osds-back").decide(bed, []).sentence)


class DestroyedOsd(Replay):
    def setUp(self):
        self.given(Bed().given("destroyed"))
        self.bed[cluster.OSDS]["osds"][3]["up"] = 1

    def test_it_loses_the_noout_of_quiesce_whether_it_is_in_or_out(self):
        for is_in in 0, 1:
            self.setUp()
            self.bed[cluster.OSDS]["osds"][4]["in"] = is_in

            self.main("restore", "gravel")

            self.assertEqual(self.changes, ["osd unset-group noout osd.3 osd.4", "config-key rm"])

    def test_its_noout_is_still_in_effect_after_a_second_stop(self):
        self.bed.recorded(script("set-host-noout").decide(self.bed, ["gravel"]))
        self.change("osd", "unset-group", "noout", "osd.3")

        self.assertEqual(self.main("check-flags", "--only=noout").remedy, "ceph-start-host gravel")

    def test_it_is_named_but_neither_started_nor_awaited(self):
        result = self.main("check-osds-back", "gravel")

        self.assertEqual(result.status, OK)
        self.assertIn("osd.4 (destroyed)", result.sentence)
        self.assertIn("except osd.4", self.main("list-daemons", "gravel"))
        self.assertEqual(names(self.main("check-data")), ["osd.4"])
        self.assertIsNone(script("check-pgs-back").by_summary(self.bed.pgs("active+undersized+degraded")))


class FileSystems(Replay):
    def asked(self):
        return json.loads(self.main("restore"))["unrecorded"]

    def test_a_failed_one_becomes_joinable_only_with_consent_for_it(self):
        self.given(Bed().given("failed").noout().recorded(shutdown=True))

        question = self.asked()
        self.main("restore-unrecorded", "joinable false on CephFS homes")
        self.assertEqual((question, self.changes), ("joinable false on CephFS docs", ["config-key rm"]))

        self.main("restore-unrecorded", question)
        self.assertEqual(self.changes[1:], ["fs set docs joinable true"])

    def test_one_that_had_failed_before_the_shutdown_stays_so(self):
        self.given(Bed().given("failed"))
        self.main("record-state")
        self.main("take-cephfs-down")

        self.assertEqual((self.asked(), self.changes), ("", ["config-key set", "config-key rm"]))

    def test_one_that_serves_but_is_not_joinable_is_flushed_and_asked_about(self):
        self.given(Bed().docs(flags=19))
        self.main("record-state")
        self.main("take-cephfs-down")

        self.assertIn("fs set docs down true", self.changes)
        self.assertEqual(self.asked(), "joinable false on CephFS docs")

    def test_a_setting_that_prevents_the_failover_refuses_only_the_hosts_with_a_rank(self):
        for flag in 1, 64, 128:
            bed = Bed().docs(flags=18 + flag)
            bed[cluster.FILESYSTEMS]["standbys"] = [{"name": name, "join_fscid": 2} for name in "xy"]

            self.assertEqual([spare.standbys(bed, [host], "").status for host in ("slate", "gravel")], [CRITICAL, OK])
        bed[cluster.FILESYSTEMS]["standbys"] = [{"name": "x", "join_fscid": 1}, {"name": "y", "join_fscid": -1}]
        self.assertEqual(spare.standbys(bed, ["slate"], "").status, OK)

    def test_an_mds_is_failed_over_only_for_the_damage_that_its_start_can_invent(self):
        for kinds, changes in ([], []), (["dentry", "dir_frag"], []), (["dentry"], ["mds fail 4324"]):
            self.given(Bed()).answers["tell mds.slate-b damage ls"] = [{"damage_type": kind} for kind in kinds]

            script("ranks").clear_false_damage(["docs"])

            self.assertEqual(self.changes, changes)

    def test_the_restart_waits_for_a_rank_that_a_standby_has_yet_to_start(self):
        self.assertEqual(script("check-cephfs-back").decide(Bed().docs(max_mds=7)).objects, [("CephFS docs", "5 of 6 ranks active")])


class DeadOsd(Replay):
    """osd.4 is down and in, and osd.2 has just come back."""

    def status(self, state, acting, up, mapped=None):
        bed = self.given(only_pg(Bed(), state, acting, up=up, reported_epoch=38).osd(4, up=0))
        bed[cluster.STATUS]["pgmap"]["num_pgs"] = 1
        bed.pgs(state).answers["pg map 2.0"] = {"up": mapped or up}
        return self.main("check-pgs-back").status

    def test_it_excuses_a_pg_that_lacks_only_one_osd(self):
        self.assertEqual(self.status("active+undersized+degraded", [0, 1], [0, 1]), OK)
        self.assertEqual(self.status("active+undersized+degraded", [0], [0]), CRITICAL)

    def test_it_does_not_excuse_a_backfill(self):
        self.assertEqual(self.status("active+undersized+degraded+remapped+backfilling", [0, 1], [0, 1, 2]), CRITICAL)
        self.assertEqual(self.status("active+undersized+remapped", [0, 1], [0, 2]), CRITICAL)

    def test_it_does_not_excuse_a_report_from_before_the_return(self):
        self.assertEqual(self.status("active+undersized+degraded", [0, 1], [0, 1], mapped=[0, 1, 2]), CRITICAL)


class Verdicts(unittest.TestCase):
    def pool(self, acting, state="active+clean", **fields):
        bed = only_pg(without_cephfs(), state, acting)
        bed[cluster.OSDS]["pools"][0].update(fields)
        return bed

    def test_a_pool_that_loses_its_last_redundancy_is_the_same_warning_before_and_after_the_drain(self):
        for acting, fields in ([0], {"size": 2, "min_size": 1}), ([0, 1], {"type": 3, "erasure_code_profile": "default"}):
            for bed in self.pool([*acting, 3], **fields), self.pool(acting, "active+undersized", **fields).osd(3, 4, up=0):
                result = ask(bed, "gravel")
                self.assertEqual((result.status, names(result)), (WARNING, ["pool vms without redundancy"]))
            self.assertEqual(ask(self.pool([*acting, 3], **fields), "slate").status, OK)

    def test_a_refusal_names_the_pool_and_advises_no_wait_while_all_is_clean(self):
        for bed, advice in (self.pool([0, 1, 3], min_size=3), "min_size equals size"), (self.pool([0, 3, 4]), "failure domain"), \
                (self.pool([], "unknown"), "CRUSH rule"):
            result = ask(bed, "gravel")

            self.assertIn("pool vms", result.sentence)
            self.assertIn(advice, result.advice)

    def test_a_recovery_that_the_summary_does_not_show_yet_is_not_blamed_on_the_crush_rule(self):
        report = {"ok_to_stop": False, "bad_become_inactive": ["2.0"]}

        self.assertEqual(spare.osds(self.pool([0, 1, 3]), ["gravel"], report).advice, "Wait for the recovery.")

    def test_the_only_manager_needs_another(self):
        self.assertEqual(spare.standbys(Bed(), ["basalt", "granite", "slate"], "").advice, "Start a manager on another host.")

    def test_in_stretch_mode_each_site_keeps_a_monitor(self):
        bed = Bed().given("stretched")

        self.assertEqual([spare.monitors(bed, [host]).status for host in ("gravel", "slate", "basalt", "flint")], [CRITICAL, OK, OK, OK])
        self.assertEqual(spare.monitors(bed, ["gravel"]).remedy, "ceph-start-host slate")
