import unittest

from bed import Bed, cluster, names, record, script, text

undo, units = script("undo"), script("units")
FSID = "a5b6987d-f939-4458-b913-b6e9e5d8fd64"


def shut_down(bed):
    """Does to the record and the flags what a shutdown does."""
    bed.recorded(script("record-state").decide(bed))
    return bed.recorded(script("set-noout").decide(bed)).noout()


def stop_gravel(bed):
    return bed.recorded(script("set-host-noout").decide(bed, ["gravel"])).noout(3, 4).osd(3, 4, up=0)


class Flags(unittest.TestCase):
    def test_the_operators_noout_stays_without_a_question(self):
        bed = shut_down(Bed().noout().docs(max_mds=0))

        self.assertEqual((undo.recorded(bed, []).describe(), undo.unrecorded(bed, []).describe()), ("", ""))

    def test_a_second_shutdown_takes_nothing_of_the_first_for_the_operators(self):
        bed = shut_down(shut_down(Bed().dead(4)).osd(0, 1, 2, up=0))

        self.assertTrue(undo.recorded(bed, []).noout)
        self.assertEqual(record.of(bed).down, ["osd.4"])
        self.assertTrue(record.is_past_clients(bed))

    def test_what_was_undone_by_hand_is_claimed_no_longer(self):
        bed = Bed().recorded(shutdown=True, closed=True, noout=True, filesystems=["docs"]).osd(4, up=0)

        before = script("record-state").decide(bed)

        self.assertEqual((before.noout, before.closed, before.filesystems, before.down), (False, False, [], ["osd.4"]))
        self.assertFalse(record.is_past_clients(bed))

    def test_a_shutdown_that_was_undone_by_hand_does_not_explain_a_later_outage(self):
        bed = Bed().recorded(epoch=38, shutdown=True, closed=True, noout=True).osd(0, 1, 2, 3, 4, up_from=50)
        self.assertEqual(record.remedy(bed, ["osd.3"]), "ceph-start-host gravel")

        bed.osd(2, 3, 4, up=0)
        self.assertFalse(record.is_past_clients(bed))
        self.assertFalse(record.is_past_clients(bed.recorded(script("record-state").decide(bed))))

    def test_without_a_record_nothing_is_undone_unasked(self):
        bed = Bed().noout().docs(max_mds=0)
        bed[cluster.OSDS]["crush_node_flags"]["gravel"] = ["noout"]

        self.assertEqual(undo.recorded(bed, []).describe(), "")
        self.assertEqual(undo.unrecorded(bed, []).describe(), "noout, CephFS docs down")
        self.assertEqual(undo.unrecorded(bed, ["gravel.lab.example"]).groups, ["gravel"])

    def test_a_host_loses_only_quiesces_flags_even_after_two_stops(self):
        bed = stop_gravel(stop_gravel(Bed().noout(4)))

        self.assertEqual(undo.recorded(bed, ["gravel"]).groups, ["osd.3"])
        self.assertEqual(undo.recorded(bed, ["slate"]).groups, [])
        self.assertEqual(record.of(bed).down, [])

    def test_a_skipped_host_keeps_its_flags_and_its_record(self):
        bed = shut_down(stop_gravel(Bed(skipped="gravel")))

        left = undo.remainder(record.of(bed), [], ["gravel"])

        self.assertEqual(undo.recorded(bed, []).describe(), "noout")
        self.assertEqual((left.shutdown, left.hosts), (False, {"gravel": ["osd.3", "osd.4"]}))
        self.assertFalse(undo.remainder(left, ["gravel"], []).exists())

    def test_a_record_of_another_format_is_a_failure(self):
        for value in ('{"format":2}', "[]", "x", '{"format":1,"new":1}'):
            bed = Bed()
            bed[cluster.RECORD][record.KEY] = value
            self.assertRaises(script("plugin").Failure, record.of, bed)


class Waits(unittest.TestCase):
    def osds_left(self, bed, *hosts):
        return names(script("check-osds-back").decide(bed, hosts))

    def test_an_osd_is_awaited_unless_it_was_down_before_or_its_host_is_skipped(self):
        self.assertEqual(self.osds_left(shut_down(Bed().osd(4, up=0)).osd(3, up=0)), ["osd.3"])
        self.assertEqual(self.osds_left(shut_down(Bed(skipped="gravel")).osd(2, 3, 4, up=0)), ["osd.2"])

    def test_without_a_record_an_osd_that_is_out_is_dead_unless_the_whole_host_is(self):
        self.assertEqual(self.osds_left(Bed().dead(4).osd(0, up=0)), ["osd.0"])
        self.assertEqual(self.osds_left(Bed().dead(3).dead(4).osd(0, up=0), "gravel"), ["osd.3", "osd.4"])

    def test_a_skipped_monitor_is_not_awaited(self):
        monitors = script("check-monitors-back").decide

        self.assertEqual(names(monitors(Bed().without_monitor("slate"), [])), ["mon.slate"])
        self.assertEqual(names(monitors(Bed(skipped="slate").without_monitor("slate"), [])), [])

    def test_an_osd_that_has_not_started_since_the_record_is_asked_itself(self):
        bed, doubtful = stop_gravel(Bed()).osd(3, 4, up=1), script("check-osds-back").doubtful

        self.assertEqual(doubtful(bed, ["gravel"]), ["osd.3"])
        self.assertEqual(doubtful(bed.osd(3, 4, up_from=record.of(bed).epoch + 1), ["gravel"]), [])

    def test_clean_pgs_count_only_if_reported_after_their_osds_started(self):
        reports = script("check-pgs-back").by_reports

        self.assertEqual(reports(Bed()).status, 0)
        self.assertEqual(reports(Bed().osd(3, up_from=9999)).status, 2)

    def test_undersized_pgs_pass_only_while_an_osd_stays_down(self):
        summary = script("check-pgs-back").by_summary

        self.assertIsNone(summary(Bed().osd(2, up=0).pgs("active+undersized+degraded")))
        self.assertEqual(summary(Bed().pgs("active+undersized+degraded")).status, 2)
        self.assertEqual(summary(Bed().osd(2, up=0).pgs("undersized+peered")).status, 2)

    def test_an_osd_that_came_back_and_failed_again_does_not_pass_as_dead_before(self):
        relapsed = script("check-pgs-back").relapsed

        self.assertEqual(names(relapsed(stop_gravel(Bed()).osd(3, up_from=50))), ["osd.3"])
        self.assertEqual(names(relapsed(shut_down(Bed()).osd(0, up=0, up_from=50))), ["osd.0"])
        self.assertIsNone(relapsed(stop_gravel(Bed()).osd(0, up=0, up_from=50)))
        self.assertIsNone(relapsed(stop_gravel(Bed().osd(3, up=0)).osd(3, up_from=50)))
        self.assertIsNone(relapsed(shut_down(Bed(skipped="gravel")).osd(3, up=0, up_from=50)))

    def test_cephfs_needs_each_rank_unless_it_is_down(self):
        cephfs = script("check-cephfs-back").decide

        self.assertEqual(names(cephfs(Bed().docs(info={}))), ["CephFS docs"])
        self.assertEqual(names(cephfs(Bed().docs(info={}, max_mds=0))), [])


class Units(unittest.TestCase):
    def test_names_of_packages_and_of_cephadm(self):
        for shape in ("packages", "cephadm"):
            found = units.parse(text(f"systemctl-show-{shape}.txt"))

            self.assertLessEqual({"osd.0", "mon.basalt"}, {unit.daemon for unit in found if unit.enabled})
            self.assertIn("mgr", [unit.kind for unit in found])

    def daemons(self, *shown):
        blocks = [f"Id={name.replace('FSID', FSID)}\nActiveState={state}\nUnitFileState={enabled}\n" for name, state, enabled in shown]
        result = script("check-daemons").decide(script("host_units").parse("\n".join(blocks)), "gravel")
        return result.status, names(result), result.remedy

    def test_a_gateway_that_has_failed_or_stopped_is_a_warning_that_no_runbook_repairs(self):
        osd = ("ceph-osd@3.service", "active", "enabled")

        self.assertEqual(self.daemons(osd, ("ceph-radosgw@rgw.gravel.service", "failed", "enabled")), (1, ["rgw.gravel"], ""))
        self.assertEqual(self.daemons(("ceph-FSID@rgw.s3.gravel.qx.service", "inactive", "enabled")), (1, ["rgw.s3.gravel.qx"], ""))
        self.assertEqual(self.daemons(("ceph-FSID@nfs.a.0.0.gravel.qx.service", "active", "enabled")), (0, [], ""))

    def test_a_host_on_which_no_daemon_runs_is_a_warning(self):
        self.assertEqual(self.daemons(), (1, ["no unit"], ""))
        self.assertEqual(self.daemons(("ceph-FSID@crash.gravel.service", "active", "enabled")), (1, ["no unit"], ""))
        self.assertEqual(self.daemons(("ceph-osd@3.service", "inactive", "disabled")), (1, ["osd.3"], ""))

    def test_daemons_are_offered_for_start_unless_cephadms_target_is_disabled(self):
        osd = ("ceph-FSID@osd.3.service", "inactive", "enabled")

        self.assertEqual(self.daemons(osd, ("ceph-FSID.target", "active", "enabled")), (1, ["osd.3"], "ceph-start-host gravel"))
        self.assertEqual(self.daemons(osd, ("ceph-FSID.target", "inactive", "disabled")), (1, ["osd.3"], ""))

    def test_only_what_ran_before_is_started(self):
        before = record.Record(shutdown=True, down=["osd.4"], ran=["mgr.a"])
        own = [units.Unit("", "", name, "inactive", name != "osd.5") for name in ("osd.4", "osd.40", "osd.5", "mgr.a", "mds.b")]

        def started(known):
            return [unit.daemon for unit in script("start-daemons").decide(own, script("list-daemons").decide(known, []))]

        self.assertEqual(started(before), ["osd.40", "mgr.a"])
        self.assertEqual(started(record.Record()), ["osd.4", "osd.40", "mgr.a", "mds.b"])
