package io.quiesce.stacks.vxvm.vcs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.vcs.GroupContents.PeerApplication;
import io.quiesce.stacks.vxvm.vcs.GroupContents.ProgramOrder;
import io.quiesce.stacks.vxvm.vcs.GroupLink.Location;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupReturnsTest {

    private final SampleVcs vcs = new SampleVcs();

    private GroupMove refreshed(GroupMove move) {
        return GroupReturns.refresh(List.of(move), vcs.build(), "a").get(0);
    }

    /** Returns the groups that stay, if all may but these. */
    private List<String> staying(String... calledBack) {
        return staying(vcs.moves(), calledBack);
    }

    private List<String> staying(List<GroupMove> moves, String... calledBack) {
        return GroupReturns.keep(
                        moves, vcs.build(), "a", move -> !List.of(calledBack).contains(move.group()))
                .stream()
                .filter(GroupMove::stays)
                .map(GroupMove::group)
                .toList();
    }

    @Test
    void aMoveStaysAsItIsIfNothingHasChanged() {
        vcs.database("db").on("a");
        GroupMove move = vcs.move("db");
        vcs.group("db").on("b");

        assertThat(refreshed(move)).isEqualTo(move);
    }

    @Test
    void followsAGroupThatHasFailedOver() {
        vcs.application("web").on("a");
        GroupMove move = vcs.move("web");
        vcs.group("web").resource("added", "IP").on("c");

        assertThat(refreshed(move).to()).isEqualTo("c");
        assertThat(refreshed(move).contents()).isEqualTo(move.contents());
    }

    @Test
    void aGroupThatRunsNowhereOrIsGoneKeepsItsMoveButNotAnEarlierChoiceToStay() {
        GroupMove move = new GroupMove("web", "b", false);
        assertThat(refreshed(move.staying(true))).isEqualTo(move);

        vcs.application("web");
        assertThat(refreshed(move.staying(true))).isEqualTo(move);
    }

    @Test
    void theOtherInstancesOfAParallelGroupAreNotItsTarget() {
        vcs.database("db").parallel().on("a", "b");
        GroupMove move = vcs.move("db");
        vcs.group("db").on("b");

        assertThat(refreshed(move)).isEqualTo(move);
    }

    @Test
    void aParentElsewhereRestartsWhereItRunsNow() {
        vcs.application("web").on("b");
        GroupMove move = new GroupMove("web", "c", false, "c", List.of("db"), List.of());

        assertThat(refreshed(move)).isEqualTo(new GroupMove("web", "b", false, "b", List.of("db"), List.of()));
    }

    @Test
    void aChildStaysAwayIfThereIsNoRoomForTheParentThatMustMoveWithIt() {
        vcs.application("db").on("a");
        vcs.application("web").firm(Location.LOCAL, "db").on("a");
        vcs.application("dns").on("a");
        List<GroupMove> moves = vcs.moves();
        Stream.of("db", "web", "dns").forEach(name -> vcs.group(name).on("b"));
        vcs.limits = new SystemLimits(
                Map.of("a", Map.of("Slots", 1L)), Map.of("web", Map.of("Slots", 2L), "dns", Map.of("Slots", 1L)));

        assertThat(GroupReturns.withoutRoom(moves, vcs.build(), "a"))
                .extracting(GroupMove::group)
                .containsExactly("web", "db");
    }

    @Test
    void stopsAProgramThatWasAddedAndExpectsOneThatHasStopped() {
        vcs.database("db").on("a");
        GroupMove move = vcs.move("db");
        vcs.group("db").resource("added", "Application", "db_mnt").on("b").without("b", "db_lsnr");

        assertThat(refreshed(move).contents().programs()).containsExactly("added", "db_lsnr", "db_ora");
    }

    @Test
    void keepsTheRecordedOrderAndApplications() {
        vcs.database("db").on("b");
        GroupContents contents = new GroupContents(
                List.of("db_lsnr", "db_ora", "db_mnt"),
                List.of("db_lsnr", "db_ora"),
                ProgramOrder.AFTER_PARENTS,
                List.of(new PeerApplication("collector", "node-b")));

        assertThat(refreshed(new GroupMove("db", "b", true).withContents(contents))
                        .contents())
                .isEqualTo(contents);
    }

    @Test
    void findsTheProgramsOfAGroupThatAnEarlierReleaseHasSwitched() {
        vcs.database("db").on("b");

        GroupMove move = refreshed(new GroupMove("db", "b", false));

        assertThat(move.contents().programs()).containsExactly("db_lsnr", "db_ora");
        assertThat(move.contents().order()).isEqualTo(ProgramOrder.FIRST);
        assertThat(move.switches()).isFalse();
    }

    @Test
    void suchProgramsWaitForTheParentsOfTheirGroup() {
        vcs.database("db").on("b");
        vcs.application("web").firm(Location.LOCAL, "db").on("b");

        assertThat(refreshed(new GroupMove("db", "b", false)).contents().order())
                .isEqualTo(ProgramOrder.AFTER_PARENTS);
    }

    @Test
    void aGroupThatWasOnlyTakenOfflineNeverStays() {
        vcs.application("web").on("a");
        vcs.mounts("files", "/files").parallel().on("a", "b");

        assertThat(staying()).containsExactly("web");
    }

    @Test
    void groupsWithoutALinkDoNotCallEachOtherBack() {
        vcs.application("dns").parallel().on("b");
        vcs.application("mail").firm(Location.LOCAL, "dns").on("a");
        vcs.application("web").on("a");

        assertThat(staying("mail")).containsExactly("web");
    }

    @Test
    void aChildThatReturnsCallsBackTheParentsThatMustStopForIt() {
        vcs.application("db").on("a");
        vcs.application("web").firm(Location.GLOBAL, "db").on("c");

        assertThat(staying()).containsExactly("web", "db");
        assertThat(staying("db")).isEmpty();
    }

    @Test
    void aParentThatReturnsCallsBackItsLocalChildAndSoThatChildsOtherParents() {
        vcs.application("db").on("a");
        vcs.application("batch").mayRunOn("a").firm(Location.LOCAL, "db").on("a");
        vcs.application("web").firm(Location.LOCAL, "db").on("a");

        assertThat(staying()).isEmpty();
    }

    @Test
    void aParentThatReturnsLeavesItsGlobalChildWhereItIs() {
        vcs.application("db").on("a");
        vcs.application("web").firm(Location.GLOBAL, "db").on("a");

        assertThat(staying("web")).containsExactly("db");
    }

    @Test
    void aParentThatReturnsLeavesItsRemoteChildOnAnotherSystem() {
        vcs.application("db").on("a");
        vcs.application("web").firm(Location.REMOTE, "db").on("c");

        assertThat(staying("web")).containsExactly("db");
    }

    @ParameterizedTest
    @CsvSource({"web, db", "db, web"})
    void aGroupMakesWayForARivalThatReturnsToItsSystem(String parent, String child) {
        vcs.group(parent).firm(Location.APART, child);
        List<GroupMove> moves = List.of(
                new GroupMove("web", "", false, "b", List.of("dns"), List.of()), new GroupMove("db", "b", false));

        assertThat(staying(moves)).isEmpty();
    }

    @Test
    void anInstanceElsewhereCallsBackNeitherAParentNorALocalChild() {
        vcs.group("cache").firm(Location.LOCAL, "db");
        List<GroupMove> moves = List.of(
                new GroupMove("web", "b", false, "", List.of("cache"), List.of()),
                new GroupMove("cache", "", false, "b", List.of("dns"), List.of()),
                new GroupMove("db", "b", false));

        assertThat(staying(moves)).containsExactly("web", "db");
    }

    private List<GroupMove> refreshed(List<GroupMove> moves) {
        return GroupReturns.refresh(moves, vcs.build(), "a");
    }

    @Test
    void aGroupOfAnotherNodeIsBroughtHereOnlyIfItDoesNotRun() {
        GroupMove visitor = new GroupMove("db", "b", false).belongingTo("c");

        vcs.application("db").on("b");
        assertThat(refreshed(List.of(visitor))).isEmpty();

        vcs.group("db").on();
        assertThat(refreshed(List.of(visitor))).containsExactly(visitor);
    }

    @Test
    void aGroupOfAnotherNodeRestartsWhereItIsOnlyForAChildThatReturns() {
        vcs.application("web").on("c");
        vcs.application("db").on("b");
        GroupMove parent = new GroupMove("web", "b", false, "", List.of("db"), List.of()).belongingTo("c");
        GroupMove child = new GroupMove("db", "b", false);

        assertThat(refreshed(List.of(parent, child)))
                .containsExactly(new GroupMove("web", "c", false, "c", List.of("db"), List.of()), child);
        assertThat(refreshed(List.of(parent, child.belongingTo("c")))).isEmpty();
    }

    @Test
    void aParentThatIsDownIsLeftToItsNodeIfThatIsOut() {
        vcs.application("web");
        GroupMove parent = new GroupMove("web", "c", false, "c", List.of("db"), List.of());

        vcs.cvm().on("b", "c");
        assertThat(refreshed(List.of(parent))).containsExactly(parent);

        vcs.group("cvm").on("b");
        assertThat(refreshed(List.of(parent))).isEmpty();
    }

    @Test
    void aGroupThatRunsNowhereHasTheFirstClaimOnTheLimits() {
        vcs.application("db").on("b");
        vcs.application("dns").on("b");
        vcs.application("web");
        Map<String, Long> one = Map.of("Slots", 1L);
        vcs.limits = new SystemLimits(Map.of("a", Map.of("Slots", 2L)), Map.of("db", one, "dns", one, "web", one));
        List<GroupMove> moves = List.of(
                new GroupMove("db", "b", false), new GroupMove("dns", "b", false), new GroupMove("web", "", false));

        assertThat(GroupReturns.withoutRoom(moves, vcs.build(), "a")).containsExactly(moves.get(1));
    }

    @Test
    void aGroupOfAnotherNodeThatRunsOnlyInPartIsStillDue() {
        vcs.application("web").resource("ip", "IP").on("b").without("b", "ip");
        vcs.cvm().on("b");
        GroupMove visitor = new GroupMove("web", "b", false).belongingTo("c");
        GroupMove parent = new GroupMove("web", "c", false, "c", List.of("db"), List.of());

        assertThat(refreshed(List.of(visitor))).containsExactly(visitor);
        assertThat(refreshed(List.of(parent))).containsExactly(parent);
    }

    @Test
    void aGroupOfAnotherNodeDoesNotRestartForOtherMoves() {
        vcs.application("web").on("c");
        GroupMove parent = new GroupMove("web", "b", false, "", List.of("db"), List.of()).belongingTo("c");
        GroupMove childElsewhere = new GroupMove("db", "b", false, "b", List.of("dns"), List.of());
        GroupMove unrelated = new GroupMove("dns", "b", false);

        assertThat(refreshed(List.of(parent, childElsewhere, unrelated))).containsExactly(childElsewhere, unrelated);
    }

    @Test
    void aGroupOfThisNodeThatRunsNowhereReturnsWhicheverNodesAreOut() {
        vcs.application("web");
        vcs.cvm().on("b");
        GroupMove move = new GroupMove("web", "c", false);

        assertThat(refreshed(List.of(move))).containsExactly(move);
    }

    /** Returns where the group of a stays after a shutdown, or "back" if it starts on a. */
    private String placeAfterShutdown(String group, boolean isNeededHere) {
        GroupMove move = GroupReturns.inPlace(
                        List.of(new GroupMove(group, "", false)), vcs.build(), "a", _ -> isNeededHere)
                .getFirst();
        return move.stays() ? move.to() : "back";
    }

    @Test
    void afterAShutdownAFailoverGroupStaysWhereItHasStartedUnlessItsNodeNeedsIt() {
        vcs.application("web");
        assertThat(placeAfterShutdown("web", false)).isEqualTo("back");

        vcs.group("web").on("a");
        assertThat(placeAfterShutdown("web", false)).isEqualTo("back");

        vcs.group("web").on("c");
        assertThat(placeAfterShutdown("web", false)).isEqualTo("c");
        assertThat(placeAfterShutdown("web", true)).isEqualTo("back");

        vcs.group("web").parallel();
        assertThat(placeAfterShutdown("web", false)).isEqualTo("back");
    }

    @Test
    void afterAShutdownAParentStartsBesideItsLocalFailoverChildOnly() {
        vcs.application("dns").on("b");
        vcs.application("share").parallel().on("b");
        vcs.application("web").firm(Location.GLOBAL, "dns").firm(Location.LOCAL, "share");
        assertThat(placeAfterShutdown("web", false)).isEqualTo("back");

        vcs.application("db").on("c");
        vcs.group("web").firm(Location.LOCAL, "db");
        assertThat(placeAfterShutdown("web", false)).isEqualTo("c");
    }
}
