import unittest

from bed import Bed, cluster, names, script, text
from test_calls import CEPH, Host

OK, WARNING, CRITICAL, UNKNOWN = range(4)
FSID = "a5b6987d-f939-4458-b913-b6e9e5d8fd64"


class Layout(unittest.TestCase):
    def untested(self, bed, is_shutdown=False):
        result = script("check-layout").decide(bed, is_shutdown)
        self.assertEqual(result.status, WARNING if result.objects else OK)
        self.assertTrue(all(detail for _, detail in result.objects), "each warning says what could go wrong")
        return names(result)

    def test_the_recorded_cluster_is_a_tested_one(self):
        self.assertEqual(self.untested(Bed()) + self.untested(Bed(), True), [])

    def test_another_release_and_an_unfinished_upgrade_are_named(self):
        bed = Bed()
        bed[cluster.STATUS]["monmap"]["min_mon_release_name"] = "squid"
        self.assertEqual(self.untested(bed), ["release squid", "unfinished upgrade"])

        bed[cluster.OSDS]["require_osd_release"] = "squid"
        self.assertEqual(self.untested(bed), ["release squid"])

    def test_orchestrators_and_each_kind_of_service_are_named(self):
        bed = Bed().with_gateways("slate")
        bed[cluster.STATUS]["mgrmap"]["modules"].append("rook")
        bed[cluster.STATUS]["servicemap"]["services"]["rbd-mirror"] = {"daemons": {"summary": ""}}

        self.assertEqual(self.untested(bed), ["orchestrator rook", "service rbd-mirror"])

    def test_cephs_own_daemons_are_no_layout_although_a_reboot_puts_them_into_the_service_map(self):
        bed = Bed()
        bed[cluster.STATUS]["servicemap"]["services"] = {kind: {"daemons": {"summary": ""}} for kind in ("mgr", "mon", "osd", "mds")}

        self.assertEqual(self.untested(bed), [])

    def test_stretched_pools_and_cache_tiers_are_named(self):
        bed = Bed()
        bed[cluster.OSDS]["pools"][1].update(peering_crush_bucket_count=2, cache_mode="writeback")

        self.assertEqual(self.untested(bed), ["stretched pools", "cache tiering"])

    def test_a_second_file_system_and_standby_replay_are_tested(self):
        bed = Bed().docs(flags=18 + 32)
        bed[cluster.FILESYSTEMS]["filesystems"].append({"mdsmap": dict(bed.filesystems()["docs"], fs_name="homes")})

        self.assertEqual(self.untested(bed), [])

    def test_a_pool_whose_clients_cannot_be_listed_matters_only_to_a_shutdown(self):
        for applications in ({"mail": {}}, {}):
            bed = Bed()
            bed[cluster.OSDS]["pools"][1]["application_metadata"] = applications

            self.assertEqual((self.untested(bed, True), self.untested(bed)), (["pool vms"], []))


class Requirements(unittest.TestCase):
    PACKAGES, CEPHADM = text("systemctl-show-packages.txt"), text("systemctl-show-cephadm.txt")

    def unmet(self, shown, roles=("mon", "osd")):
        return [each.name for each in script("check-requirements").of_units(script("host_units").parse(shown), roles)]

    def test_the_recorded_hosts_and_a_client_meet_them(self):
        self.assertEqual(self.unmet(self.PACKAGES) + self.unmet(self.CEPHADM) + self.unmet("", ["client"]), [])

    def test_daemons_under_other_unit_names_would_not_be_stopped(self):
        self.assertEqual(self.unmet(""), ["no mon unit", "no osd unit"])

    def test_a_daemon_that_runs_although_it_is_disabled_would_not_come_back(self):
        disabled = self.CEPHADM.replace("=enabled", "=disabled")

        self.assertEqual(self.unmet(disabled), ["mgr.basalt.jbgkfb", "mon.basalt", "osd.0"])
        self.assertEqual(self.unmet(disabled.replace("=active", "=inactive")), [])

    def test_only_an_osd_is_enabled_anew_at_each_boot(self):
        self.assertEqual(self.unmet(self.CEPHADM.replace("=enabled", "=enabled-runtime")), ["mgr.basalt.jbgkfb", "mon.basalt"])

    def test_nothing_would_come_back_under_a_disabled_target(self):
        target = f"\n\nId=ceph-{FSID}.target\nActiveState=active\nUnitFileState=disabled\n"

        self.assertEqual(self.unmet(self.CEPHADM + target), [f"ceph-{FSID}.target"])

    def test_a_disabled_target_of_the_packages_matters_unless_ceph_volume_starts_the_osd(self):
        shown = self.PACKAGES + "\n\nId=ceph-osd.target\nActiveState=active\nUnitFileState=disabled\n"
        host = script("host_units").parse(shown)

        self.assertEqual(self.unmet(shown), ["ceph-osd.target"])
        self.assertNotIn("ceph-osd.target", self.unmet(shown.replace("=enabled", "=enabled-runtime")))
        self.assertFalse(any(map(host.is_held, host.daemons)))

    def test_the_daemons_of_a_second_cluster_would_stop_unasked(self):
        self.assertEqual(self.unmet(self.CEPHADM + "\n\n" + self.CEPHADM.replace("a5b6", "0000")), ["several clusters"])


class WholeScripts(Host):
    def test_guests_that_neither_libvirt_nor_proxmox_lists_are_a_warning(self):
        self.install("systemctl", 'cat "$ANSWERS/systemctl-show-packages.txt"')
        for pgrep, status in (("exit 1", OK), ("echo 4711", WARNING), ("exit 3", UNKNOWN)):
            self.install("pgrep", pgrep)
            self.assertEqual(self.call("check-requirements.py", "reboot", "basalt")[0], status)

        self.install("virsh", "")
        self.assertEqual(self.call("check-requirements.py", "shutdown")[0], OK)

    def test_proxmox_is_named(self):
        self.install("systemctl", "")
        self.install("pvesh", "")

        self.assertIn("object: Proxmox\n", self.call("check-requirements.py", "shutdown")[1])

    def test_the_layout_needs_to_know_what_is_planned(self):
        self.install("ceph", CEPH)

        self.assertEqual([self.call("check-layout.py", *words)[0] for words in (["shutdown"], ["reboot", "slate"], [])],
                         [OK, OK, UNKNOWN])
