"""PGs that merge, warnings that come and go, and the causes that a wait names."""
import unittest
from typing import Any, List, Sequence
from unittest import mock

from bed import Bed, cluster, names, script
from test_may_stop import ask, only_pg, without_cephfs

OK, WARNING, CRITICAL, UNKNOWN = range(4)
may_stop, spare, copies, causes, kinds = map(script, ("may-stop", "spare", "copies", "causes", "kinds"))
MERGING = "clean+premerge+peered"


def merging(acting: List[int]) -> Bed:
    return only_pg(without_cephfs(), MERGING, acting)


class Merging(unittest.TestCase):
    def test_a_merging_pg_is_worth_waiting_for_and_blames_no_osd(self) -> None:
        for acting in ([0, 1, 2], [1, 2, 3]):
            result = spare.counted(merging(acting), ["basalt"])

            self.assertEqual((result.status, names(result), result.lines()[-1]), (CRITICAL, ["peering PGs"], "wait: yes"))

    def test_cephs_own_refusal_is_brief_only_if_each_of_its_pgs_is(self) -> None:
        def answer(state: str, key: str, acting: Sequence[int] = (0, 1, 2), **fields: Any) -> Any:
            result = spare.osds(only_pg(Bed(), state, list(acting), **fields), ["basalt"], {"ok_to_stop": False, key: ["2.0"]})
            return names(result), result.may_pass

        self.assertEqual(answer(MERGING, "bad_already_inactive"), (["peering PGs"], True))
        self.assertEqual(answer("active+clean", "bad_already_inactive"), (["peering PGs"], True))
        self.assertEqual(answer("incomplete", "bad_already_inactive"), (["osd.0"], False))
        self.assertEqual(answer("active+recovering+degraded", "bad_become_inactive"), (["osd.0"], True))
        self.assertEqual(answer("active+recovery_toofull+degraded", "bad_become_inactive"), (["osd.0"], False))
        self.assertEqual(answer("active+undersized+degraded", "bad_become_inactive", [0, 1]), (["osd.0"], False))
        # A merge moves PGs. Their recovery may not have begun yet, or may have ended since Ceph's report.
        self.assertEqual(answer("active+undersized+degraded+remapped", "bad_become_inactive", [0, 1], up=[0, 1, 2]), (["osd.0"], True))
        self.assertEqual(answer("active+clean", "bad_become_inactive"), (["osd.0"], True))
        self.assertTrue(spare.osds(Bed(), ["basalt"], {"ok_to_stop": False, "bad_become_inactive": ["2.ff"]}).may_pass)

    def test_a_refusal_names_only_the_osds_that_hold_the_pgs(self) -> None:
        short = only_pg(Bed(), "active+undersized", [0, 3])
        elsewhere = only_pg(Bed(), "down", [0, 1])

        self.assertEqual(names(spare.counted(short, ["gravel"])), ["osd.3"])
        self.assertNotIn("osd", spare.counted(elsewhere, ["gravel"]).sentence)

    def test_may_stop_looks_again_until_the_merge_is_over(self) -> None:
        answers = [spare.counted(merging([0, 1, 2]), ["basalt"]),
                   *(may_stop.warnings(bed, ["basalt"]) for bed in (without_cephfs().pgs(MERGING), without_cephfs()))]

        with mock.patch.object(may_stop, "ask", side_effect=answers) as asked:
            self.assertEqual((may_stop.main(["basalt"]).status, asked.call_count), (OK, 3))

    def test_a_pg_that_recovers_between_the_two_lists_has_its_copies(self) -> None:
        bed = only_pg(Bed(), "active+recovering+degraded", [0, 1, 2])
        bed.answers[copies.DEGRADED_PGS] = {"pg_ready": True}
        self.assertEqual(spare.counted(bed, ["basalt"]).status, OK)

        bed.answers[copies.DEGRADED_PGS]["pg_stats"] = [dict(bed[cluster.PGS]["pg_stats"][0], avail_no_missing=["0", "1"])]
        self.assertEqual(spare.counted(bed, ["basalt"]).status, CRITICAL)

    def test_the_check_of_the_data_waits_for_a_merge_but_not_for_a_pg_that_is_down(self) -> None:
        results = [script("check-data").decide(Bed().pgs(state), {}) for state in (MERGING, "down+peering")]

        self.assertEqual([(each.status, each.may_pass) for each in results], [(CRITICAL, True), (CRITICAL, False)])


class Kinds(unittest.TestCase):
    def test_no_name_has_two_kinds(self) -> None:
        self.assertIn("PG_NOT_DEEP_SCRUBBED", kinds.tolerated())
        self.assertLessEqual({kinds.PEERING, kinds.UNRECOVERED, "MON_CLOCK_SKEW"}, kinds.passing() - kinds.tolerated())
        self.assertFalse(kinds.passing() & kinds.tolerated())

    def test_the_sentence_is_about_what_is_not_tolerated(self) -> None:
        result = script("check-health").decide(Bed().with_health("BLUESTORE_SLOW_OP_ALERT", "POOL_NEAR_FULL"))

        self.assertEqual(result.sentence, "HEALTH_WARN: POOL_NEAR_FULL, and 1 more.")

    def test_a_site_cannot_tolerate_missing_copies(self) -> None:
        bed = only_pg(without_cephfs(), "active+clean", [0, 1, 2]).dead(4).pgs("active+recovering+degraded")

        with mock.patch.dict("os.environ", QUIESCE_TOLERATED="osd.4\nPGs not recovered"):
            self.assertEqual(names(ask(bed, "granite")), ["osd.4 (never tolerated)", "PGs not recovered (never tolerated)"])

    def test_a_shutdown_may_pass_misplaced_pgs_but_none_that_lacks_a_copy(self) -> None:
        states = ("active+remapped+backfilling", "active+undersized+degraded+remapped+backfilling", "active+remapped+backfill_toofull")

        results = [script("check-pgs-clean").decide(Bed().pgs(state)) for state in states]

        self.assertEqual([each.status for each in results], [WARNING, CRITICAL, CRITICAL])
        self.assertLessEqual(set(names(results[0])), kinds.tolerated())


class Causes(unittest.TestCase):
    def test_a_destroyed_osd_that_is_out_is_named_and_a_flag_on_another_host_is_not(self) -> None:
        bed = only_pg(Bed(), "active+undersized", [1, 2, 3]).dead(0).osd(0, state=["destroyed"]).osd(2, state=["exists", "up", "noup"])

        sentence = causes.decide(bed, script("plugin").Result(CRITICAL, "1 PG is not clean.")).sentence

        self.assertIn("osd.0 is destroyed and out", sentence)
        self.assertNotIn("noup", sentence)

    def test_a_flag_on_an_osd_that_is_down_is_named(self) -> None:
        bed = only_pg(Bed(), "active+undersized", [1, 2]).osd(0, up=0, state=["exists", "noup"])

        self.assertIn("noup is set on osd.0", causes.decide(bed, script("plugin").Result(CRITICAL, "1 PG is not clean.")).sentence)
