import json
import unittest
from typing import Any, List
from unittest import mock

from bed import NODES, Bed, cluster, names, script

OK, WARNING, CRITICAL, UNKNOWN = range(4)
may_stop, copies, spare, plugin = script("may-stop"), script("copies"), script("spare"), script("plugin")
NO_ITEM = 2147483647


def ask(bed: Bed, *hosts: str) -> Any:
    """Ceph approves of everything here, so each refusal is by our own count."""
    with mock.patch.object(spare, "send", return_value=[plugin.Answer(0, json.dumps({"ok_to_stop": True}), "")]), \
            mock.patch.object(copies, "with_pgs", lambda same: same), \
            mock.patch.object(may_stop, "settled", return_value=bed):
        return may_stop.main(list(hosts))


def without_cephfs(nodes: str = NODES) -> Bed:
    bed = Bed(nodes)
    bed[cluster.FILESYSTEMS].update(filesystems=[], standbys=[])
    return bed


def granite_running_drained_and_down() -> List[Bed]:
    def drained() -> Bed:
        return without_cephfs().recorded(hosts={"granite": ["osd.1"]}).noout(1).stopped(1)

    down = drained().without_monitor("granite").with_health("MON_DOWN", "OSD_CHASSIS_DOWN", "SLOW_OPS")
    down[cluster.MANAGERS]["standbys"] = [{"name": "slate"}]
    del down[cluster.HOSTS]["mgr"]["granite"]
    return [without_cephfs(), drained(), down]


def only_pg(bed: Bed, state: str, acting: List[int], **fields: Any) -> Bed:
    bed[cluster.OSDS]["pools"][:] = [pool for pool in bed[cluster.OSDS]["pools"] if pool["pool"] == 2]
    bed[cluster.PGS]["pg_stats"] = [{"pgid": "2.0", "state": state, "up": acting, "acting": acting, **fields}]
    return bed


class WhatRemains(unittest.TestCase):
    def test_a_sound_cluster_spares_a_host_that_runs_is_drained_or_is_down(self) -> None:
        self.assertEqual([ask(bed, "granite").status for bed in granite_running_drained_and_down()], [OK] * 3)

    def test_a_second_monitor_that_is_lost_is_a_no(self) -> None:
        answers = [ask(bed.without_monitor("slate"), "granite") for bed in granite_running_drained_and_down()]

        self.assertEqual([(each.status, each.remedy) for each in answers], [(CRITICAL, "ceph-start-host slate")] * 3)

    def test_second_osds_that_are_lost_are_a_no_also_before_the_pgs_report_it(self) -> None:
        reported = [bed.stopped(3, 4) for bed in granite_running_drained_and_down()]
        unreported = [bed.osd(3, 4, up=0) for bed in granite_running_drained_and_down()]

        answers = [ask(bed, "granite") for bed in reported + unreported]

        self.assertEqual([(each.status, each.remedy) for each in answers], [(CRITICAL, "ceph-start-host gravel")] * 6)

    def test_a_loss_that_the_cluster_bears_is_the_same_warning(self) -> None:
        beds = granite_running_drained_and_down()
        for bed in beds:
            only_pg(bed, "active+clean", [0, 1, 2]).dead(4).noout()

        answers = [ask(bed, "granite") for bed in beds]

        self.assertEqual([(each.status, names(each)) for each in answers], [(WARNING, ["osd.4", "noout is set"])] * 3)

    def test_the_last_manager_is_a_no_also_when_it_has_stopped(self) -> None:
        bed = without_cephfs()
        bed[cluster.MANAGERS]["standbys"] = []
        self.assertEqual(names(ask(bed, "basalt")), ["manager"])

        bed[cluster.MANAGERS]["active_name"] = ""
        self.assertEqual((ask(bed, "basalt").status, names(ask(bed, "basalt"))), (CRITICAL, ["manager"]))

    def test_ranks_are_counted_against_the_mds_of_the_other_hosts(self) -> None:
        bed = Bed()
        self.assertEqual(ask(bed, "gravel").status, OK)

        bed[cluster.FILESYSTEMS]["standbys"] = []
        bed.filesystems()["docs"]["info"]["gid_4280"]["laggy_since"] = "2026-12-26T08:50:00.000000+0000"
        self.assertEqual(names(ask(bed, "gravel")), ["too few MDS"])

    def test_slow_operations_count_until_the_host_can_be_their_cause(self) -> None:
        answers = [ask(bed.with_health("SLOW_OPS", "OSD_FULL"), "granite") for bed in granite_running_drained_and_down()]

        self.assertEqual(list(map(names, answers)), [["OSD_FULL", "SLOW_OPS"], ["OSD_FULL"], ["OSD_FULL"]])

    def test_no_quorum_is_a_no(self) -> None:
        with mock.patch.object(may_stop, "read", side_effect=script("cephcli").NoQuorum()):
            self.assertEqual(may_stop.main(["granite"]).status, CRITICAL)


class OwnDrain(unittest.TestCase):
    """Only a recorded drain is discounted, and only what it can have raised."""

    def drained(self, host: str, *osds: int) -> Bed:
        bed = Bed()
        bed.recorded(script("set-host-noout").decide(bed, [host])).noout(*osds).stopped(*osds)
        bed[cluster.HOSTS]["mds"].pop(host, None)
        return bed

    def reported(self, bed: Bed, host: str) -> List[str]:
        with mock.patch.object(copies, "with_pgs", lambda same: same):
            return [name for name in names(may_stop.warnings(bed, [host])) if name != "too few MDS"]

    def test_a_dead_daemon_is_no_drain(self) -> None:
        for bed in (Bed().without_monitor("slate"), Bed().stopped(2)):
            self.assertEqual(self.reported(bed.with_health("SLOW_OPS"), "slate"), ["SLOW_OPS"])
        self.assertEqual(self.reported(Bed().stopped(2).pgs("peering"), "slate"), ["peering PGs"])

    def test_a_daemon_that_was_dead_before_the_drain_raises_nothing(self) -> None:
        bed = Bed().stopped(2)
        bed.recorded(script("set-host-noout").decide(bed, ["slate"])).noout(2)

        self.assertEqual(self.reported(bed.with_health("SLOW_OPS"), "slate"), ["SLOW_OPS"])

    def test_an_error_is_never_discounted(self) -> None:
        bed = self.drained("slate", 2).with_health("MDS_ALL_DOWN", severity="HEALTH_ERR")

        self.assertEqual(self.reported(bed, "slate"), ["MDS_ALL_DOWN (HEALTH_ERR)"])

    def test_the_error_of_a_failover_gets_some_seconds_to_pass(self) -> None:
        answers = [may_stop.warnings(bed, ["gravel"]) for bed in (Bed().with_health("MDS_ALL_DOWN", severity="HEALTH_ERR"), Bed())]

        with mock.patch.object(may_stop, "ask", side_effect=answers):
            self.assertEqual(may_stop.main(["gravel"]).status, OK)

    def test_checks_of_cephfs_are_discounted_only_for_a_host_whose_mds_has_stopped(self) -> None:
        codes = ["FS_DEGRADED", "MDS_INSUFFICIENT_STANDBY"]

        self.assertEqual(self.reported(self.drained("slate", 2).with_health(*codes), "slate"), [])
        self.assertEqual(self.reported(self.drained("gravel", 3, 4).with_health(*codes), "gravel"), codes)

    def test_no_drain_skews_a_clock_or_raises_a_check_that_a_site_has_listed(self) -> None:
        with mock.patch.object(script("services"), "PASSING", {"MON_CLOCK_SKEW", "OSD_NEARFULL", "SLOW_OPS"}):
            bed = self.drained("slate", 2).with_health("MON_CLOCK_SKEW", "OSD_NEARFULL", "SLOW_OPS")

            self.assertEqual(self.reported(bed, "slate"), ["MON_CLOCK_SKEW", "OSD_NEARFULL"])

    def test_the_record_remembers_an_mds_for_as_long_as_its_host(self) -> None:
        bed = self.drained("slate", 2)

        again = script("set-host-noout").decide(bed, ["slate", "gravel"])

        self.assertEqual(again.with_mds, ["slate"])
        self.assertEqual(script("undo").remainder(again, ["slate"], []).with_mds, [])
        self.assertEqual(script("undo").remainder(again, [], ["slate"]).with_mds, ["slate"])


class LastGateway(unittest.TestCase):
    def with_nvme(self, **groups: str) -> Bed:
        """The metadata is that of control/server.py in ceph-nvmeof."""
        bed = Bed()
        daemons = {host: {"metadata": {"hostname": host, "pool_name": "vms", "group": group, "daemon_type": "gateway"}}
                   for host, group in groups.items()}
        bed[cluster.STATUS]["servicemap"]["services"]["nvmeof"] = {"daemons": {"summary": "", **daemons}}
        return bed

    def with_nfs(self, *daemons: Any) -> Bed:
        """The fields are those of DaemonDescription in Ceph's orchestrator."""
        bed = Bed()
        bed[cluster.STATUS]["mgrmap"]["modules"].append("cephadm")
        bed[cluster.OSDS]["pools"][0]["application_metadata"] = {"nfs": {}}
        bed.answers[cluster.NFS] = [{"daemon_type": "nfs", "service_name": f"nfs.{service}", "hostname": host, "status": status}
                                    for service, host, status in daemons]
        return bed

    def test_each_group_of_nvme_gateways_keeps_one(self) -> None:
        self.assertEqual(ask(self.with_nvme(gravel="a", slate="a"), "gravel").status, OK)

        result = ask(self.with_nvme(gravel="a", slate="b"), "gravel")

        self.assertEqual((result.status, names(result)), (CRITICAL, ["NVMe-oF gateway of group vms/a"]))

    def test_each_nfs_service_of_cephadm_keeps_one(self) -> None:
        self.assertEqual(ask(self.with_nfs(("home", "gravel", 1), ("home", "slate", 1)), "gravel").status, OK)

        result = ask(self.with_nfs(("home", "gravel", 1), ("scans", "slate", 1)), "gravel")

        self.assertEqual((result.status, names(result), result.may_pass), (CRITICAL, ["NFS gateway of nfs.home"], False))

    def test_an_nfs_gateway_that_cephadm_has_not_seen_running_is_waited_for(self) -> None:
        result = ask(self.with_nfs(("home", "gravel", 1), ("home", "slate", -1)), "gravel")

        self.assertEqual((result.status, result.may_pass), (CRITICAL, True))


class WhichHosts(unittest.TestCase):
    def test_a_client_may_go_whatever_the_cluster_lacks(self) -> None:
        self.assertEqual(ask(Bed().without_monitor("slate"), "clay").status, OK)

    def test_a_misspelt_name_or_none_is_refused(self) -> None:
        self.assertRaises(plugin.Failure, ask, Bed(), "gravle")
        self.assertRaises(plugin.Failure, ask, Bed())
        self.assertRaises(plugin.Failure, ask, Bed(NODES + "\npebble 10.79.0.16 osd"), "pebble")

    def test_a_host_that_ceph_has_forgotten_may_go_unless_it_could_be_an_unlisted_one(self) -> None:
        nodes = NODES + "\npebble 10.79.0.16 mds,rgw"

        self.assertEqual(ask(Bed(nodes), "pebble").status, OK)
        self.assertRaises(plugin.Failure, ask, Bed(nodes).with_gateways("gw-1"), "pebble")

    def test_a_host_in_maintenance_is_left_to_cephadm(self) -> None:
        bed = Bed().in_maintenance("gravel")

        result = ask(bed, "gravel")

        self.assertEqual((result.status, result.remedy), (CRITICAL, ""))
        self.assertIn("ceph orch host maintenance exit gravel.lab.example", result.advice)
        self.assertIsNone(script("maintenance").refusal(bed, ["slate"]))


class OwnCount(unittest.TestCase):
    def status(self, bed: Bed, *hosts: str) -> int:
        return spare.counted(bed, hosts).status

    def test_a_degraded_pg_whose_first_osd_goes_is_refused_although_ceph_approves(self) -> None:
        bed = only_pg(without_cephfs(), "active+undersized+degraded", [0, 1], avail_no_missing=["0", "1"])

        self.assertEqual((ask(bed, "basalt").status, names(ask(bed, "basalt"))), (CRITICAL, ["osd.0"]))

    def test_an_osd_that_still_lacks_objects_is_no_copy(self) -> None:
        bed = only_pg(Bed(), "active+recovering+degraded", [0, 1, 2], avail_no_missing=["0", "1"])

        self.assertEqual([self.status(bed, host) for host in ("basalt", "granite", "slate")], [CRITICAL, CRITICAL, OK])

    def test_erasure_coded_shards_and_their_holes(self) -> None:
        degraded = only_pg(Bed(), "active+undersized+degraded", [0, NO_ITEM, 2, 3], avail_no_missing=["0(0)", "2(2)", "3(3)"])
        empty = only_pg(Bed(), "active+undersized", [0, NO_ITEM, 2, 3])

        for bed in (degraded, empty):
            bed[cluster.OSDS]["pools"][0]["min_size"] = 3
            self.assertEqual([self.status(bed, "basalt"), self.status(bed, "granite")], [CRITICAL, OK])

    def test_peering_is_excused_only_after_the_hosts_osds_have_stopped(self) -> None:
        self.assertEqual(self.status(only_pg(Bed(), "peering", [0, 1, 2]), "basalt"), CRITICAL)
        self.assertEqual(self.status(only_pg(Bed(), "peering", [1, 2]).osd(0, up=0), "basalt"), OK)
        self.assertEqual(self.status(only_pg(Bed(), "stale+active+clean", [0, 1, 2]).osd(0, up=0), "basalt"), OK)

    def test_a_pg_that_is_down_unknown_or_unlisted_is_never_a_yes(self) -> None:
        self.assertEqual(self.status(only_pg(Bed(), "down", [1, 2]).osd(0, up=0), "basalt"), CRITICAL)
        self.assertEqual(self.status(only_pg(Bed(), "unknown", []), "basalt"), UNKNOWN)
        bed = Bed()
        del bed[cluster.PGS]["pg_stats"]
        self.assertEqual(self.status(bed, "basalt"), UNKNOWN)


class StretchMode(unittest.TestCase):
    """basalt and granite are one site, slate and gravel the other."""

    def stretched(self, acting: List[int], sites: int = 2, mandatory: int = NO_ITEM) -> Bed:
        bed = only_pg(Bed(), "active+clean", acting)
        bed[cluster.OSDS]["pools"][0].update(size=4, min_size=sites, peering_crush_bucket_count=sites,
                                             peering_crush_bucket_barrier=8, peering_crush_bucket_mandatory_member=mandatory)
        buckets = {-1: (11, [-2, -3]), -2: (8, [-4, -5]), -3: (8, [-6, -7]),
                   -4: (1, [0]), -5: (1, [1]), -6: (1, [2]), -7: (1, [3, 4])}
        bed.answers["osd tree"] = {"nodes": [{"id": osd, "type_id": 0} for osd in range(5)] + [
            {"id": number, "type_id": type_id, "children": children} for number, (type_id, children) in buckets.items()]}
        return bed

    def test_a_whole_site_is_refused_although_min_size_holds(self) -> None:
        bed = self.stretched([0, 1, 2, 3])

        self.assertEqual(spare.counted(bed, ["slate", "gravel"]).status, CRITICAL)
        self.assertEqual(spare.counted(bed, ["basalt", "gravel"]).status, OK)

    def test_the_last_host_of_a_site_is_refused(self) -> None:
        self.assertEqual(spare.counted(self.stretched([0, 1, 3]).osd(2, up=0), ["gravel"]).status, CRITICAL)

    def test_in_degraded_stretch_mode_only_the_surviving_site_counts(self) -> None:
        bed = self.stretched([0, 1, 2, 3], sites=1, mandatory=-2)

        self.assertEqual(spare.counted(bed, ["basalt", "granite"]).status, CRITICAL)
        self.assertEqual(spare.counted(bed, ["slate", "gravel"]).status, OK)
