import json
import shutil
import sys
import unittest
from unittest import mock

from bed import HERE, Bed, cluster, names, script
from test_calls import CEPH, Host

OK, WARNING, CRITICAL, UNKNOWN = range(4)
cephcli, plugin, services = script("cephcli"), script("plugin"), script("services")


class BeforeTheReboot(unittest.TestCase):
    check = script("may-stop")

    def test_each_kind_of_warning_has_its_own_object(self):
        bed = Bed().without_monitor("slate").dead(2).noout().pgs("active+recovering").with_health("OSD_NEARFULL")

        result = self.check.warnings(bed, ["gravel"])

        self.assertEqual(result.status, WARNING)
        self.assertEqual(names(result), ["mon.slate", "osd.2", "OSD_NEARFULL", "noout is set", "PGs not recovered"])

    def test_pgs_that_the_balancer_moves_are_no_warning(self):
        self.assertEqual(self.check.warnings(Bed().pgs("active+remapped+backfilling"), ["gravel"]).status, OK)

    def test_what_an_earlier_try_did_is_excused_only_for_its_own_host(self):
        bed = Bed().recorded(hosts={"gravel": ["osd.3", "osd.4"]}).noout(3, 4).osd(3, 4, up=0).pgs("active+undersized")
        bed[cluster.FILESYSTEMS]["filesystems"] = []

        self.assertEqual(self.check.warnings(bed, ["gravel"]).status, OK)
        self.assertEqual(names(self.check.warnings(bed, ["slate"])), ["osd.3", "osd.4", "noout is set on gravel"])

    def test_the_record_of_a_host_that_was_put_back_by_hand_excuses_nothing(self):
        bed = Bed().recorded(hosts={"gravel": ["osd.3", "osd.4"]}).with_health("SLOW_OPS").pgs("active+undersized")

        self.assertEqual(names(self.check.warnings(bed, ["gravel"])), ["SLOW_OPS", "PGs not recovered"])

    def test_clock_skew_and_stale_pgs_are_waited_out_only_just_after_a_change(self):
        changed = Bed()[cluster.STATUS]["osdmap"]["osd_up_since"]

        for bed in (Bed().with_health("MON_CLOCK_SKEW"), Bed().pgs("stale+active+clean")):
            self.assertTrue(self.check.is_settling(bed, changed + 5))
            self.assertFalse(self.check.is_settling(bed, changed + 500))
        self.assertFalse(self.check.is_settling(Bed().with_health("OSD_NEARFULL"), changed + 5))

    def test_the_monitor_stays_until_each_new_primary_has_its_up_thru(self):
        def outstanding(bed):
            return script("wait-for-peering").outstanding(bed, {"mon.basalt", "osd.0"})

        self.assertIn("osd.0", outstanding(Bed()))
        stopped = Bed().osd(0, up=0, down_at=40)
        self.assertIn("not peered", outstanding(stopped))
        self.assertIn("not peered", outstanding(stopped.osd(1, 2, up_thru=40)))
        self.assertEqual(outstanding(stopped.osd(3, 4, up_thru=41)), "")
        stopped[cluster.PGS]["pg_ready"] = False
        self.assertEqual(outstanding(stopped), "")
        stopped[cluster.PGS]["pg_stats"][0].update(state="unknown", acting=[])
        self.assertEqual(outstanding(stopped), "1 PG has not peered")


class AfterTheReboot(unittest.TestCase):
    def test_the_hosts_manager_mds_and_gateway_are_awaited(self):
        before = services.describe(Bed().with_gateways("slate"), ["slate"])
        bed = Bed()
        del bed[cluster.HOSTS]["mgr"]["slate"]
        bed[cluster.HOSTS]["mds"]["slate"].pop()

        self.assertEqual(names(services.compare(bed, ["slate"], before)), ["MDS", "manager", "object gateway"])
        self.assertEqual(services.compare(Bed().with_gateways("slate"), ["slate"], before).status, OK)

    def test_only_a_passing_warning_that_is_new_is_awaited(self):
        before = services.describe(Bed().with_health("SLOW_OPS"), ["slate"])
        bed = Bed().with_health("SLOW_OPS", "MON_CLOCK_SKEW", "PG_NOT_SCRUBBED")

        self.assertEqual(names(services.compare(bed, ["slate"], before)), ["MON_CLOCK_SKEW"])

    def test_a_later_check_counts_only_after_the_one_before_has_passed(self):
        def check(*statuses):
            return mock.Mock(side_effect=[plugin.Result(status, "") for status in statuses])

        first, second = check(CRITICAL, OK), check(CRITICAL, OK)
        with mock.patch("time.sleep"):
            self.assertEqual(cephcli.in_turn(first, second).status, OK)
        self.assertEqual((first.call_count, second.call_count), (2, 2))

        with mock.patch.object(cephcli, "CHECK_POLLS_SECONDS", 0):
            self.assertEqual(cephcli.in_turn(check(CRITICAL), check(OK)).status, CRITICAL)
            self.assertEqual(cephcli.in_turn(check(OK), check(CRITICAL)).status, CRITICAL)


class OneConnection(Host):
    """Whole scripts, on a host whose `ceph` looks like Ceph's own."""

    def setUp(self):
        super().setUp()
        shutil.copy(str(HERE / "rados_standin.py"), str(self.bin / "rados.py"))
        self.install("python3", f'PYTHONPATH="$PATH" exec {sys.executable} -BS "$@"')
        self.install("ceph", f'echo ceph >> "$PATH/requests"\n{CEPH}\nexit\nimport rados')

    def requests(self):
        return (self.bin / "requests").read_text().splitlines()

    def test_ceph_is_asked_about_a_whole_batch(self):
        self.assertEqual(self.call("check-may-reboot.py", "gravel")[0], OK)

        code, out = self.call("check-may-reboot.py", "gravel", "slate")

        self.assertEqual((code, out.splitlines()[1:4]), (CRITICAL, ["object: osd.2", "object: osd.3", "object: osd.4"]))
        self.assertIn('mgr osd ok-to-stop {"ids": ["2", "3", "4"]}', self.requests())
        self.assertEqual([line for line in self.requests() if " " not in line], ["connect"] * 2)

    def test_nothing_is_prepared_for_hosts_that_cannot_be_spared(self):
        self.assertEqual(self.call("prepare-reboot.py", "gravel", "slate")[0], 1)
        self.assertEqual([line for line in self.requests() if " set" in line or " fail " in line], [])

    def test_a_node_without_role_and_unit_is_no_host_to_reboot(self):
        self.install("systemctl", "")
        self.assertEqual([self.call("check-guests.py", *words)[0] for words in ([], ["--ceph-host"])], [OK, CRITICAL])

        with mock.patch.dict("os.environ", PATH=str(self.bin), QUIESCE_NODE="gravel", QUIESCE_NODES="gravel 10.0.0.4 osd"):
            self.assertTrue(script("check-guests").is_ceph_host())

    def test_the_record_comes_before_noout_and_the_answer_serves_the_wait(self):
        code, before = self.call("prepare-reboot.py", "basalt")

        self.assertEqual((code, json.loads(before)), (0, {"health": [], "running": {"MDS": 2, "manager": 1}}))
        changes = [line for line in self.requests() if " set" in line or " fail " in line]
        self.assertRegex(changes[0], '^mon config-key set {"key": "quiesce/before", "val": ')
        self.assertEqual(changes[1:], ['mon osd set-group {"flags": "noout", "who": ["osd.0"]}',
                                       'mon mgr fail {"who": "basalt"}'])
        self.assertEqual(self.call("check-host-back.py", "basalt")[0], OK)
        self.assertEqual(self.call("check-recovered.py", before, "basalt")[0], OK)
        self.assertNotIn("ceph", self.requests())

    def test_cephadm_starts_one_container_for_a_whole_script(self):
        (self.bin / "ceph").rename(self.bin / "inside")
        (self.bin / "mv").symlink_to(shutil.which("mv"))
        self.install("cephadm", 'echo shell >> "$PATH/requests"; mv "$PATH/inside" "$PATH/ceph"; shift 2; "$@"')

        self.assertEqual(self.call("prepare-reboot.py", "gravel")[0], 0)
        self.assertEqual([line for line in self.requests() if " " not in line], ["shell", "connect"])

    def test_ceph_itself_is_run_if_the_library_does_not_connect(self):
        (self.bin / "no-key").touch()

        self.assertEqual(self.call("check-health.py")[0], OK)
        self.assertEqual(self.requests(), ["connect", "ceph"])

    def test_a_wrapper_or_ceph_args_is_never_bypassed(self):
        with mock.patch.dict("os.environ", PATH=str(self.bin), CEPH_ARGS="--cluster other"):
            self.assertFalse(script("session").Session([]).is_open())
        self.install("ceph", CEPH)

        self.assertEqual(self.call("check-health.py")[0], OK)
        self.assertFalse((self.bin / "requests").exists())

    def test_nothing_more_is_sent_after_a_timeout(self):
        (self.bin / "no-manager").touch()
        with mock.patch.dict("os.environ", PATH=str(self.bin), ANSWERS=str(HERE / "answers")):
            session = script("session").Session([])

        codes = [session.ask(script("session").request(words), 1).code for words in (["pg", "dump", "pgs"], ["status"])]

        self.assertEqual((codes, self.requests()), ([124, 124], ["connect"]))

    def test_an_error_of_the_library_is_shown(self):
        (self.bin / "broken").touch()

        code, out = self.call("check-health.py")

        self.assertEqual(code, UNKNOWN)
        self.assertIn("RADOS connection was shutdown", out)

    def test_the_osds_are_asked_for_the_reports_that_the_wait_lacks(self):
        (self.bin / "old-reports").touch()

        self.assertEqual(self.call("check-recovered.py", '{"health": [], "running": {}}', "basalt")[0], OK)
        self.assertEqual(sorted(line.split()[0] for line in self.requests() if "flush_pg_stats" in line),
                         ["osd.0", "osd.1", "osd.2", "osd.3", "osd.4"])

    def test_a_command_with_other_arguments_is_left_to_ceph(self):
        for words in ("osd dump 7", "mgr fail", "osd ok-to-stop", "tell osd.0 version"):
            self.assertIsNone(script("session").request(words.split()), words)
