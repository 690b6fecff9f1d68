import json
import unittest

from bed import NODES, Bed, cluster, inventory, names, script, text

OK, WARNING, CRITICAL, UNKNOWN = range(4)
Failure = script("plugin").Failure


class HostNames(unittest.TestCase):
    def test_either_side_may_have_the_domain(self):
        long_in_ceph = Bed()
        long_in_ceph[cluster.HOSTS]["osd"]["gravel.lab.example"] = long_in_ceph[cluster.HOSTS]["osd"].pop("gravel")
        long_in_inventory = Bed(NODES.replace("gravel", "gravel.lab.example"))

        self.assertEqual(long_in_ceph.daemons_on(["gravel"]), {"osd.3", "osd.4"})
        self.assertEqual(long_in_inventory.daemons_on(["gravel.lab.example"]), {"osd.3", "osd.4"})

    def test_an_ambiguous_name_or_another_domain_matches_nothing(self):
        self.assertIsNone(inventory.same_host("a", ["a.east", "a.west"]))
        self.assertIsNone(inventory.same_host("a.east", ["a.west", "ab"]))

    def test_an_unknown_host_or_none_is_refused(self):
        for hosts in (["gravle"], ["clay"], []):
            self.assertRaises(Failure, Bed().require, hosts)


class LastHost(unittest.TestCase):
    check = script("list-last")

    def test_the_host_of_the_active_manager_goes_last_and_never_that_of_a_standby(self):
        bed = Bed()
        bed[cluster.MANAGERS].update(active_name="granite", standbys=[{"name": "basalt"}])
        self.assertEqual(self.check.decide(bed).nodes, [("granite", "active MGR")])

        bed[cluster.MANAGERS]["active_name"] = ""
        self.assertEqual(self.check.decide(bed).status, UNKNOWN)


class OkToStop(unittest.TestCase):
    check = script("spare")

    def test_the_second_of_three_monitors_is_refused_with_the_first_as_remedy(self):
        result = self.check.monitors(Bed().without_monitor("basalt"), ["granite"])

        self.assertEqual((result.status, result.remedy), (CRITICAL, "ceph-start-host basalt"))

    def test_hosts_count_together(self):
        self.assertEqual(self.check.monitors(Bed(), ["basalt", "gravel"]).status, OK)
        self.assertEqual(self.check.monitors(Bed(), ["basalt", "slate"]).status, CRITICAL)

    def test_cephs_refusal_names_the_host_to_start(self):
        result = self.check.osds(Bed().osd(3, 4, up=0), ["slate"], json.loads(text("osd-ok-to-stop.json")))

        self.assertEqual((result.status, names(result), result.remedy), (CRITICAL, ["osd.2"], "ceph-start-host gravel"))

    def test_an_osd_without_a_known_host_could_be_on_this_one(self):
        bed = Bed()
        del bed[cluster.HOSTS]["osd"]["slate"]

        self.assertEqual(self.check.ask_osds(bed, ["slate"]).status, UNKNOWN)

    def test_the_last_gateway_manager_or_mds_is_refused(self):
        def refused(bed, hosts, mds=""):
            return names(self.check.standbys(bed, hosts, mds))

        self.assertEqual(refused(Bed().with_gateways("gravel", "gravel"), ["gravel"]), ["object gateway"])
        self.assertEqual(refused(Bed().with_gateways("gravel", "slate"), ["gravel"]), [])
        self.assertEqual(refused(Bed(), ["basalt", "granite", "slate"]), ["manager"])
        self.assertEqual(refused(Bed(), ["slate"], "EBUSY"), ["MDS"])


class State(unittest.TestCase):
    def data(self, bed, *silent):
        result = script("check-data").decide(bed, dict.fromkeys(silent, "timed out"))
        return result.status, result.remedy

    def test_a_sound_cluster_passes_each_check(self):
        self.assertEqual(self.data(Bed()), (OK, ""))
        for name in ("check-quorum", "check-flags", "check-roles", "check-pgs-clean", "check-cephfs-back"):
            self.assertEqual(script(name).decide(Bed()).status, OK, name)

    def test_the_last_osd_counts_as_down_although_the_map_has_it_as_up(self):
        self.assertEqual(self.data(Bed().osd(0, 1, 2, 3, up=0), "osd.4"), (CRITICAL, "ceph-restart"))

    def test_a_host_is_offered_for_start_but_a_dead_disk_is_not(self):
        self.assertEqual(self.data(Bed().osd(3, 4, up=0).pgs("active+undersized")), (WARNING, "ceph-start-host gravel"))
        self.assertEqual(self.data(Bed().dead(4)), (WARNING, ""))

    def test_pgs_with_all_their_copies_are_named_as_misplaced(self):
        def objects(state):
            return [name for name, _ in script("check-data").decide(Bed().pgs(state), {}).objects]

        self.assertEqual(objects("active+remapped+backfilling"), ["misplaced PGs"])
        self.assertEqual(objects("active+undersized+degraded+remapped+backfilling"), ["PGs not recovered"])

    def test_stale_pgs_serve_no_data_and_unreported_ones_are_unknown(self):
        self.assertEqual(self.data(Bed().pgs("stale+active+clean"))[0], CRITICAL)
        self.assertEqual(self.data(Bed().pgs("unknown"))[0], UNKNOWN)

    def test_pg_figures_without_a_manager_are_not_believed(self):
        bed = Bed()
        bed[cluster.STATUS]["mgrmap"]["available"] = False

        self.assertEqual(self.data(bed)[0], UNKNOWN)
        self.assertEqual(script("check-pgs-clean").decide(bed).status, CRITICAL)

    def test_on_battery_with_go_on_degraded_pgs_pass_and_inactive_ones_do_not(self):
        decide = script("check-pgs-clean").decide

        self.assertEqual(decide(Bed().pgs("active+undersized+degraded")).status, CRITICAL)
        self.assertEqual(decide(Bed().pgs("active+undersized+degraded"), True).status, OK)
        self.assertEqual(decide(Bed().pgs("undersized+peered"), True).status, CRITICAL)

    def test_only_quiesces_own_flags_have_a_remedy(self):
        flags = script("check-flags").decide

        self.assertEqual((flags(Bed().noout()).status, flags(Bed().noout()).remedy), (WARNING, ""))
        self.assertEqual(flags(Bed().noout().recorded(shutdown=True, noout=True)).remedy, "ceph-restart")
        self.assertEqual(flags(Bed().noout(3).recorded(hosts={"gravel": ["osd.3"]})).remedy, "ceph-start-host gravel")

    def test_a_flag_that_bars_the_way_back_says_so(self):
        bed = Bed().osd(3, state=["exists", "up", "noup"])

        self.assertIn("does not come back", script("check-flags").decide(bed).sentence)

    def test_health_leaves_out_what_is_muted_or_reported_elsewhere(self):
        bed = Bed()
        bed[cluster.STATUS]["health"]["checks"] = {
            code: {"severity": "HEALTH_ERR", "summary": {"message": code}, "muted": code == "OSD_FULL"}
            for code in ("OSDMAP_FLAGS", "OSD_FULL", "PG_DAMAGED")}

        result = script("check-health").decide(bed)

        self.assertEqual((result.status, names(result)), (WARNING, ["PG_DAMAGED (HEALTH_ERR)"]))

    def test_hosts_that_a_shutdown_would_miss_are_named(self):
        bed = Bed(NODES.replace("0.14 osd", "0.14 mon")).with_gateways("clay", "pebble")

        self.assertEqual(names(script("check-roles").decide(bed)), ["clay", "gravel", "pebble"])

    def test_a_rolling_reboot_names_the_hosts_that_no_role_selects_whatever_the_order(self):
        bed = Bed(NODES.replace("0.14 osd", "0.14 osds").replace("0.13 mon,osd", "0.13 mon"))

        self.assertEqual(names(script("check-roles").decide(bed, reboots=True)), ["gravel"])

    def test_each_change_of_quiesce_is_seen_undone_apart_from_the_operators(self):
        def found(bed):
            return [names(script("check-flags").decide(bed, "--only=" + part)) for part in ("noout", "cephfs", "others")]

        def shut_down():
            return Bed().recorded(shutdown=True, noout=True, filesystems=["docs"]).noout(4)

        self.assertEqual(found(shut_down().noout().docs(max_mds=0)), [["noout is set"], ["CephFS docs is down"], ["noout is set on osd.4"]])
        self.assertEqual(found(shut_down()), [[], [], ["noout is set on osd.4"]])
        self.assertRaises(Failure, script("check-flags").decide, Bed(), "--only=all")

    def test_a_host_in_maintenance_mode_is_never_offered_for_start(self):
        bed = Bed().in_maintenance("slate").without_monitor("slate").stopped(2)

        results = [script(name).decide(bed) for name in ("check-quorum", "check-flags", "check-health")]
        results = [script("maintenance").advised(bed, each) for each in results + [script("check-data").decide(bed, {})]]

        for result in results:
            self.assertEqual((result.status, result.remedy), (WARNING, ""))
            self.assertIn("ceph orch host maintenance exit slate.lab.example", result.advice)
        self.assertEqual(script("undo").unrecorded(bed, ["slate"]).groups, [])

    def test_a_paused_proxmox_guest_counts(self):
        guests = [{"vmid": 100, "name": "db", "status": "paused"}, {"vmid": 101, "status": "stopped"}]

        self.assertEqual(script("check-guests").of_proxmox(guests), ["db (100)"])


class Clients(unittest.TestCase):
    clients = script("clients")

    def watchers(self):
        return self.clients.parse_watchers(text("dump-watchers.txt"), list(Bed().osds()))

    def test_a_watcher_is_named_by_its_image(self):
        images = {("", image["id"]): "vms/" + image["image"] for image in json.loads(text("rbd-ls.json"))}

        found = self.clients.of_watchers(self.watchers(), images)

        self.assertEqual([client[:2] for client in found], [("10.79.0.15", "vms/ledger")])
        self.assertEqual(self.clients.host_name("10.79.0.15", Bed().inventory), "clay")

    def test_one_gateway_is_one_client(self):
        watchers = [dict(self.watchers()[0], object=f"notify.{number}") for number in range(8)]

        self.assertEqual(len(set(self.clients.of_watchers(watchers, {}))), 1)

    def test_an_osd_that_did_not_answer_is_a_failure(self):
        self.assertRaises(Failure, self.clients.parse_watchers, text("dump-watchers.txt"), ["osd.5"])

    def test_each_of_five_ranks_is_asked_and_the_managers_are_no_clients(self):
        sessions = json.loads(text("session-ls.json"))

        self.assertEqual(len(Bed().ranks("docs")), 5)
        self.assertEqual([client.host for client in self.clients.of_sessions("docs", sessions, [])], ["10.79.0.15"])
        self.assertEqual(self.clients.of_sessions("docs", sessions, {4344}), [])

    def test_a_client_outside_the_inventory_is_a_warning(self):
        found = [self.clients.Client(host, "vms/a", "") for host in ("clay", "10.0.0.9")]

        result = script("check-unknown-clients").decide(found, Bed().inventory)

        self.assertEqual((result.status, names(result)), (WARNING, ["vms/a on 10.0.0.9"]))

    def test_addresses(self):
        for address, ip in (("v1:10.0.0.1:0/12", "10.0.0.1"), ("10.0.0.1:0", "10.0.0.1"), ("[fd00::1]:0/3", "fd00::1")):
            self.assertEqual(self.clients.ip(address), ip)

    def test_a_name_cannot_add_a_field(self):
        result = script("plugin").Result(CRITICAL, "a\nremedy: x", [("b\nremedy: y", "")])

        self.assertEqual(result.lines(), ["a remedy: x", "object: b remedy: y"])
