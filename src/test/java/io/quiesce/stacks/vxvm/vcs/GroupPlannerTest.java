package io.quiesce.stacks.vxvm.vcs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.vcs.GroupContents.ProgramOrder;
import io.quiesce.stacks.vxvm.vcs.GroupLink.Location;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the groups go when the system a leaves, and in which order. */
class GroupPlannerTest {

    private final SampleVcs vcs = new SampleVcs();

    private List<String> order() {
        return vcs.moves().stream().map(GroupMove::label).toList();
    }

    private String target(String group) {
        return vcs.move(group).to();
    }

    @Test
    void aDatabaseStopsAfterTheDrainAndIsNotSwitched() {
        vcs.database("db").on("a");

        GroupMove move = vcs.move("db");

        assertThat(move.withContents(GroupContents.UNKNOWN))
                .isEqualTo(new GroupMove("db", "b", true, "", List.of(), List.of("/db")));
        assertThat(move.contents().programs()).containsExactly("db_lsnr", "db_ora");
        assertThat(move.contents().order()).isEqualTo(ProgramOrder.AFTER_PARENTS);
        assertThat(move.switches()).isFalse();
    }

    @Test
    void ifAllSystemsLeaveNoGroupMovesAndAParentStopsBeforeItsChildOnAnotherSystem() {
        vcs.application("child").on("a");
        vcs.application("parent").firm(Location.GLOBAL, "child").on("c");

        Map<String, List<GroupMove>> moves = GroupPlanner.planForAll(vcs.build(), SampleVcs.SYSTEMS, Set.of());

        assertThat(moves.values().stream().flatMap(List::stream))
                .hasSize(2)
                .allMatch(move -> move.to().isEmpty());
        assertThat(moves.get("c").getFirst().turn())
                .isLessThan(moves.get("a").getFirst().turn());
    }

    @Test
    void aGroupWithOnlyProgramsOrOnlyMountsIsSwitched() {
        vcs.application("web").on("a");
        vcs.mounts("files", "/files").on("a");

        assertThat(vcs.moves()).hasSize(2).allMatch(GroupMove::switches).noneMatch(GroupMove::runsDuringDrain);
    }

    @Test
    void plainGroupsGoFirstThenThoseWithProgramsAndMountsThenMounts() {
        vcs.mounts("a_files", "/files").on("a");
        vcs.database("b_db").on("a");
        vcs.application("c_web").on("a");
        vcs.group("c_empty").on("a");
        vcs.application("d_web").on("a");

        assertThat(order()).containsExactly("c_empty", "c_web", "d_web", "b_db", "a_files");
    }

    @Test
    void aMountGoesBeforeTheOneThatItRestsOn() {
        vcs.database("db").on("a");
        vcs.mounts("logs", "/db/logs").on("a");

        assertThat(order()).containsExactly("logs", "db");
    }

    @Test
    void aGroupWithNestedMountsDoesNotWaitForItself() {
        vcs.mounts("a_files", "/files").mount("old", "/files/old").on("a");
        vcs.mounts("b_files", "/more").on("a");

        assertThat(order()).containsExactly("a_files", "b_files");
    }

    @Test
    void aCycleAmongPlainGroupsEndsBeforeTheMountsGo() {
        vcs.application("x").firm(Location.LOCAL, "y").on("a");
        vcs.application("y").firm(Location.LOCAL, "x").on("a");
        vcs.mounts("files", "/files").on("a");

        assertThat(order()).containsExactly("x", "y", "files");
    }

    @Test
    void aCycleAmongMountsEnds() {
        vcs.mounts("x", "/x").firm(Location.LOCAL, "y").on("a");
        vcs.mounts("y", "/y").firm(Location.LOCAL, "x").on("a");

        assertThat(order()).containsExactly("x", "y");
    }

    @Test
    void theProgramsOfARequiredGroupWaitForItsParent() {
        vcs.usingOthers.addAll(List.of("db", "grid"));
        vcs.database("db").firm(Location.LOCAL, "grid").on("a");
        vcs.database("grid").parallel().on("a", "b");

        assertThat(vcs.moves())
                .extracting(move -> move.contents().order())
                .containsExactly(ProgramOrder.FIRST, ProgramOrder.AFTER_PARENTS);
    }

    @Test
    void aParentThatStopsBeforeTheDrainDelaysNoProgram() {
        vcs.usingOthers.add("db");
        vcs.database("db").on("a");
        vcs.application("web").firm(Location.LOCAL, "db").on("a");

        assertThat(vcs.move("db").contents().order()).isEqualTo(ProgramOrder.FIRST);
        assertThat(vcs.move("web").mounts()).isFalse();
    }

    @Test
    void aParentElsewhereStopsItsProgramsBeforeTheDrainAndHasNoMountsHere() {
        vcs.usingOthers.add("db");
        vcs.application("dns").on("a");
        vcs.database("db").firm(Location.GLOBAL, "dns").on("c");

        GroupMove move = vcs.move("db");

        assertThat(move.withContents(GroupContents.UNKNOWN))
                .isEqualTo(new GroupMove("db", "c", false, "c", List.of("dns"), List.of()));
        assertThat(move.contents().programs()).containsExactly("db_lsnr", "db_ora");
        assertThat(move.contents().order()).isEqualTo(ProgramOrder.AFTER_PARENTS);
    }

    @Test
    void aSoftParentElsewhereKeepsRunning() {
        vcs.application("dns").on("a");
        vcs.application("web").soft(Location.GLOBAL, "dns").on("c");

        assertThat(order()).containsExactly("dns");
    }

    @Test
    void aParentElsewhereWhoseChildIsOfflineAlreadyKeepsRunning() {
        vcs.application("dns");
        vcs.application("mail").on("a");
        vcs.application("web").firm(Location.GLOBAL, "dns").on("c");

        assertThat(order()).containsExactly("mail");
    }

    @Test
    void theCvmGroupComesLastWithItsProgramsAndMounts() {
        vcs.clusterware();
        vcs.database("rac").parallel().firm(Location.LOCAL, "cvm").on("a", "b");

        assertThat(order()).containsExactly("rac", "cvm");
        assertThat(vcs.move("cvm"))
                .isEqualTo(new GroupMove("cvm", "", true, "", List.of(), List.of("/crs"))
                        .withContents(new GroupContents(
                                List.of("cssd", "vote", "cvm_clus"), List.of("cssd"), ProgramOrder.LAST, List.of())));
    }

    @Test
    void theCvmGroupHasAMoveIfItOnlyMounts() {
        vcs.cvm().mount("vote", "/crs").on("a");

        assertThat(vcs.move("cvm").isOfCvm()).isTrue();
        assertThat(vcs.move("cvm").stopsPrograms()).isFalse();
    }

    @Test
    void theCvmGroupHasAMoveIfItOnlyRunsPrograms() {
        vcs.cvm().resource("lsnr", "Netlsnr").on("a");

        assertThat(vcs.move("cvm").contents().programs()).containsExactly("lsnr");
    }

    @Test
    void aPlainCvmGroupHasNoMove() {
        vcs.cvm()
                .resource("attach", "ProcessOnOnly")
                .resource("private", "PrivNIC")
                .on("a");

        assertThat(order()).isEmpty();
    }

    @Test
    void aCvmGroupThatIsOfflineHereHasNoMove() {
        vcs.clusterware().on("b", "c");

        assertThat(order()).isEmpty();
    }

    @Test
    void passesOverASystemOnWhichTheGroupIsDisabled() {
        vcs.application("web").disabledOn("b").on("a");

        assertThat(target("web")).isEqualTo("c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c"})
    void aFailoverGroupThatIsAutodisabledAnywhereHasNoTarget(String system) {
        vcs.application("web").autoDisabledOn(system).on("a");

        assertThat(target("web")).isEmpty();
    }

    @Test
    void aParallelParentRestartsUnlessItIsAutodisabledOnItsOwnSystem() {
        vcs.application("dns").on("a");
        vcs.application("web")
                .parallel()
                .firm(Location.GLOBAL, "dns")
                .autoDisabledOn("c")
                .on("b", "c");

        assertThat(vcs.moves())
                .extracting(move -> move.label() + ">" + move.to())
                .containsExactly("web on b>b", "web on c>", "dns>b");
        assertThat(vcs.moves().get(1).waitsFor()).containsExactly("dns");
    }

    @Test
    void passesOverASystemOnWhichARunningResourceIsDisabled() {
        vcs.database("db").on("a").disableResource("db_lsnr", "b");

        assertThat(target("db")).isEqualTo("c");
    }

    @Test
    void aResourceThatIsDisabledEverywhereIsNoObstacleAndIsNotExpected() {
        vcs.database("db").on("a").without("a", "db_lsnr").disableResource("db_lsnr", "a", "b", "c");

        assertThat(target("db")).isEqualTo("b");
        assertThat(vcs.move("db").contents().online()).containsExactly("db_ora", "db_mnt");
    }

    @Test
    void aChildThatIsAlwaysPartialServesItsParent() {
        vcs.database("db").parallel().on("a", "b").without("b", "db_lsnr").disableResource("db_lsnr", "b");
        vcs.application("web").firm(Location.LOCAL, "db").on("a");

        assertThat(target("web")).isEqualTo("b");
    }

    @Test
    void passesOverASystemThatIsNoMember() {
        vcs.application("web").on("a");

        assertThat(GroupPlanner.plan(vcs.build(), "a", List.of("c"), true, Set.of()))
                .extracting(GroupMove::to)
                .containsExactly("c");
    }

    @Test
    void onlyClusterServiceIsSwitchedIfGroupsShallGoOffline() {
        vcs.application("ClusterService").on("a");
        vcs.application("web").on("a");

        assertThat(GroupPlanner.plan(vcs.build(), "a", List.of("b"), false, Set.of()))
                .extracting(GroupMove::to)
                .containsExactly("b", "");
    }

    @Test
    void aChildGoesWhereMostOfItsParentsCanFollow() {
        vcs.application("db").on("a");
        vcs.application("mid").firm(Location.LOCAL, "db").on("a");
        vcs.application("web").firm(Location.LOCAL, "mid").disabledOn("b").on("a");

        assertThat(vcs.moves()).extracting(GroupMove::to).containsExactly("c", "c", "c");
        assertThat(vcs.move("web").waitsFor()).containsExactly("db", "mid");
    }

    @ParameterizedTest
    @EnumSource(names = {"REMOTE", "APART"})
    void aGroupAvoidsARivalThatIsStillStarting(Location location) {
        vcs.application("web").on("a");
        vcs.application("rival").soft(location, "web").flags("b", "OFFLINE", "STARTING");

        assertThat(target("web")).isEqualTo("c");
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "SITE"})
    void aFailoverChildJoinsItsSoftLocalParent(Location location) {
        vcs.application("db").on("a");
        vcs.application("web").soft(location, "db").on("c");

        assertThat(target("db")).isEqualTo("c");
    }

    @Test
    void aParallelGroupRestartsInPlaceWhereverItsLocalParentRuns() {
        vcs.application("dns").on("a");
        vcs.application("cache").parallel().firm(Location.GLOBAL, "dns").on("b");
        vcs.application("web").soft(Location.LOCAL, "cache").on("c");

        assertThat(target("cache")).isEqualTo("b");
    }

    @Test
    void aGroupThatOnlyGoesOfflineWaitsForNoChild() {
        vcs.application("db").on("a");
        vcs.application("web").mayRunOn("a").firm(Location.LOCAL, "db").on("a");

        assertThat(vcs.move("web").waitsFor()).isEmpty();
    }

    @Test
    void aParentWaitsOnlyForTheChildrenThatItLoses() {
        vcs.application("db").on("a");
        vcs.application("cache").parallel().on("a", "b");
        vcs.application("web")
                .firm(Location.LOCAL, "db")
                .firm(Location.LOCAL, "cache")
                .on("a");

        assertThat(vcs.move("web").waitsFor()).containsExactly("db");
    }

    @Test
    void aParentOfAParentElsewhereWaitsForTheGroupThatLeaves() {
        vcs.application("db").on("a");
        vcs.application("mid").firm(Location.GLOBAL, "db").on("c");
        vcs.application("web").firm(Location.LOCAL, "mid").on("c");

        assertThat(order()).containsExactly("web on c", "mid on c", "db");
        assertThat(vcs.move("web").waitsFor()).containsExactly("db");
    }

    @Test
    void aGroupWithASoftGlobalChildIsSwitchedWhileThatStillRuns() {
        vcs.application("db").on("a");
        vcs.application("web").soft(Location.GLOBAL, "db").on("a");

        assertThat(order()).containsExactly("web", "db");
        assertThat(vcs.moves()).allMatch(GroupMove::switches);
    }

    @Test
    void whatAMountRequiresStopsAfterTheDrainEvenIndirectly() {
        vcs.mounts("files", "/files").parallel().firm(Location.LOCAL, "keys").on("a");
        vcs.application("keys").parallel().firm(Location.LOCAL, "net").on("a");
        vcs.application("net").parallel().on("a");
        vcs.application("web").on("a");

        assertThat(vcs.moves())
                .filteredOn(GroupMove::mounts)
                .extracting(GroupMove::group)
                .containsExactly("files", "keys", "net");
    }

    @ParameterizedTest
    @EnumSource(names = {"REMOTE", "APART"})
    void aParentAvoidsTheSystemOfItsRival(Location location) {
        vcs.application("db").on("b");
        vcs.application("web").firm(location, "db").on("a");

        assertThat(target("web")).isEqualTo("c");
    }

    @Test
    void aRemoteParentStaysOfflineIfItsChildMovesToItsSystem() {
        vcs.application("db").mayRunOn("a", "c").on("a");
        vcs.application("web").firm(Location.REMOTE, "db").on("c");

        assertThat(vcs.moves()).extracting(GroupMove::to).containsExactly("", "c");
    }

    @Test
    void aParentAvoidsASystemThatItsRivalIsOnlyLeaving() {
        vcs.application("dns").on("a");
        vcs.application("rival").firm(Location.GLOBAL, "dns").disabledOn("b").on("b");
        vcs.application("web").firm(Location.APART, "rival").on("a");

        assertThat(target("web")).isEqualTo("c");
    }

    @Test
    void aGroupWithAFirmGlobalChildWaitsForItsMove() {
        vcs.application("db").on("a");
        vcs.application("web").firm(Location.GLOBAL, "db").on("a");

        assertThat(vcs.move("web").waitsFor()).containsExactly("db");
    }

    @Test
    void aGroupWaitsUntilItsSoftLocalChildHasRestartedOnTheTarget() {
        vcs.application("dns").on("a");
        vcs.application("cache").firm(Location.GLOBAL, "dns").on("b");
        vcs.application("web").soft(Location.LOCAL, "cache").on("a");

        assertThat(target("web")).isEqualTo("b");
        assertThat(vcs.move("web").waitsFor()).containsExactly("dns");
    }

    @Test
    void aGroupIsSwitchedEvenIfItsSoftGlobalChildWillRunNowhere() {
        vcs.application("db").mayRunOn("a").on("a");
        vcs.application("web").soft(Location.GLOBAL, "db").on("a");

        assertThat(target("web")).isEqualTo("b");
    }

    @Test
    void theCvmGroupOfTheLeavingNodeServesNobody() {
        vcs.cvm().on("a");
        vcs.application("web").firm(Location.GLOBAL, "cvm").on("a");

        assertThat(target("web")).isEmpty();
    }

    @Test
    void aSystemOnWhichTheStateOfAResourceIsUnknownIsNoTarget() {
        vcs.database("db").on("a").unknownOn("b");

        assertThat(vcs.move("db").to()).isEqualTo("c");
    }

    @Test
    void aParentOnAnotherSystemKeepsItsShareOfTheLimitsWhileItIsDown() {
        vcs.limits = new SystemLimits(
                Map.of("a", Map.of("Slots", 1L), "b", Map.of("Slots", 1L), "c", Map.of("Slots", 1L)),
                Map.of("db", Map.of("Slots", 1L), "web", Map.of("Slots", 1L)));
        vcs.application("db").on("a");
        vcs.application("web").firm(Location.GLOBAL, "db").on("b");

        assertThat(vcs.moves()).extracting(GroupMove::to).containsExactly("b", "c");
    }

    @Test
    void aSystemThatDoesNotNameAUnitHasNoneOfIt() {
        vcs.limits = new SystemLimits(Map.of("c", Map.of("Slots", 2L)), Map.of("db", Map.of("Slots", 2L)));
        vcs.application("db").on("a");

        assertThat(vcs.move("db").to()).isEqualTo("c");
    }

    @Test
    void aGroupWhoseProgramsMustStopFirstAlsoMovesFirst() {
        vcs.usingOthers.add("y");
        vcs.database("x").on("a");
        vcs.database("y").on("a");

        assertThat(order()).containsExactly("y", "x");
    }

    @Test
    void aParentKeepsItsPlaceUnlessItWouldBeDownDuringTheDrain() {
        vcs.mounts("files", "/files").parallel().on("a", "b");
        vcs.application("web").firm(Location.LOCAL, "files").on("a");
        vcs.application("zone").on("a");
        vcs.database("db").firm(Location.GLOBAL, "store").on("a");
        vcs.database("mail").on("a");
        vcs.database("store").on("a");

        assertThat(order()).containsExactly("web", "zone", "db", "store", "mail", "files");
    }

    private List<String> turnsOf(String host) {
        return GroupPlanner.planForAll(vcs.build(), List.of("a", "b"), Set.of()).get(host).stream()
                .map(move -> move.turn() + " " + move.group() + move.to())
                .toList();
    }

    @Test
    void inAShutdownAParentStopsBeforeItsChildOnEveryHostAndNothingMoves() {
        vcs.application("share").parallel().on("a", "b");
        vcs.application("web").firm(Location.LOCAL, "share").on("b");
        vcs.clusterware();

        assertThat(turnsOf("a")).containsExactly("2 share", "3 cvm");
        assertThat(turnsOf("b")).containsExactly("1 web", "2 share", "3 cvm");
    }
}
