package io.quiesce.stacks.vxvm.vcs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.vcs.GroupLink.Location;
import io.quiesce.stacks.vxvm.vcs.GroupRequest.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The order of the commands by which the system a leaves and returns. */
class GroupSequenceTest {

    private final SampleVcs vcs = new SampleVcs();

    private List<String> leaving(boolean afterDrain) {
        return commands(new GroupSequence(vcs.moves(), "a").leaving(afterDrain));
    }

    private List<String> returning(boolean mounts, String... staying) {
        List<GroupMove> moves = vcs.moves().stream()
                .map(move -> move.staying(List.of(staying).contains(move.group())))
                .toList();
        return commands(new GroupSequence(moves, "a").returning(mounts));
    }

    private static List<String> commands(List<GroupRequest> requests) {
        return requests.stream()
                .map(request -> request.kind() == Kind.KEEP
                        ? "keep " + request.move().group()
                        : request.planned().line())
                .toList();
    }

    @Test
    void aDatabaseStopsItsProgramsThenUnmountsAndStartsOnItsTarget() {
        vcs.database("db").on("a");

        assertThat(leaving(false)).isEmpty();
        assertThat(leaving(true))
                .containsExactly(
                        "hares -offline db_lsnr -sys a",
                        "hares -offline db_ora -sys a",
                        "hagrp -offline db -sys a",
                        "hagrp -online db -sys b");
    }

    @Test
    void aDatabaseReturnsInTheSameWay() {
        vcs.database("db").on("a");

        assertThat(returning(true))
                .containsExactly(
                        "hares -offline db_lsnr -sys b",
                        "hares -offline db_ora -sys b",
                        "hagrp -offline db -sys b",
                        "hagrp -online db -sys a");
        assertThat(returning(false)).isEmpty();
    }

    @Test
    void aParallelDatabaseOnlyStopsAndStartsHere() {
        vcs.database("db").parallel().on("a", "b");

        assertThat(leaving(true)).endsWith("hagrp -offline db -sys a");
        assertThat(returning(true)).containsExactly("hagrp -online db -sys a");
    }

    @Test
    void aPlainGroupIsSwitchedBeforeTheDrainAndBackAfterTheMounts() {
        vcs.application("web").on("a");

        assertThat(leaving(false)).containsExactly("hagrp -switch web -to b");
        assertThat(leaving(true)).isEmpty();
        assertThat(returning(true)).isEmpty();
        assertThat(returning(false)).containsExactly("hagrp -switch web -to a");
    }

    @Test
    void databasesThatMayHoldEachOthersVolumesStopBeforeTheFirstIsUnmounted() {
        vcs.usingOthers.addAll(List.of("x", "y"));
        vcs.database("x").parallel().on("a");
        vcs.database("y").parallel().on("a");

        assertThat(leaving(true))
                .containsExactly(
                        "hares -offline x_lsnr -sys a",
                        "hares -offline x_ora -sys a",
                        "hares -offline y_lsnr -sys a",
                        "hares -offline y_ora -sys a",
                        "hagrp -offline x -sys a",
                        "hagrp -offline y -sys a");
    }

    /** It may have files there, so the drain of that group would never end. */
    @Test
    void aDatabaseStopsBeforeANestedMountOfAnotherGroupGoes() {
        vcs.database("db").parallel().on("a");
        vcs.mounts("logs", "/db/logs").parallel().on("a");

        assertThat(leaving(true))
                .containsExactly(
                        "hares -offline db_lsnr -sys a",
                        "hares -offline db_ora -sys a",
                        "hagrp -offline logs -sys a",
                        "hagrp -offline db -sys a");
    }

    @Test
    void aRequiredGroupStopsItsProgramsOnceItsParentIsOffline() {
        vcs.database("db").parallel().firm(Location.LOCAL, "grid").on("a");
        vcs.database("grid").parallel().on("a");

        assertThat(leaving(true))
                .containsExactly(
                        "hares -offline db_lsnr -sys a",
                        "hares -offline db_ora -sys a",
                        "hagrp -offline db -sys a",
                        "hares -offline grid_lsnr -sys a",
                        "hares -offline grid_ora -sys a",
                        "hagrp -offline grid -sys a");
    }

    @Test
    void clusterwareStopsAfterTheDatabaseAndStartsBeforeIt() {
        vcs.clusterware();
        vcs.database("rac").parallel().firm(Location.LOCAL, "cvm").on("a", "b");

        assertThat(leaving(false)).isEmpty();
        assertThat(leaving(true))
                .endsWith("hagrp -offline rac -sys a", "hares -offline cssd -sys a")
                .hasSize(4);
        assertThat(returning(true)).containsExactly("hares -online cssd -sys a", "hagrp -online rac -sys a");
    }

    @Test
    void aCvmGroupThatOnlyMountsGetsNoRequest() {
        vcs.cvm().mount("vote", "/crs").on("a");

        assertThat(leaving(true)).isEmpty();
        assertThat(returning(true)).isEmpty();
    }

    @Test
    void aParentIsDownWhileItsDatabaseMoves() {
        vcs.database("db").on("a");
        vcs.application("web").firm(Location.LOCAL, "db").on("a");

        assertThat(leaving(false)).containsExactly("hagrp -offline web -sys a");
        assertThat(leaving(true)).endsWith("hagrp -online db -sys b", "hagrp -online web -sys b");
        assertThat(returning(true)).startsWith("hagrp -offline web -sys b", "hares -offline db_lsnr -sys b");
        assertThat(returning(false)).containsExactly("hagrp -online web -sys a");
    }

    @Test
    void noUnrelatedGroupMovesWhileAParentIsDown() {
        vcs.application("zone").on("a");
        vcs.mounts("archive", "/archive").on("a");
        vcs.mounts("files", "/files").on("a");
        vcs.application("web").firm(Location.LOCAL, "files").on("a");

        assertThat(leaving(false)).containsExactly("hagrp -switch zone -to b", "hagrp -offline web -sys a");
        assertThat(leaving(true))
                .containsExactly(
                        "hagrp -switch files -to b", "hagrp -online web -sys b", "hagrp -switch archive -to b");
        assertThat(returning(true))
                .containsExactly(
                        "hagrp -switch archive -to a", "hagrp -offline web -sys b", "hagrp -switch files -to a");
        assertThat(returning(false)).containsExactly("hagrp -online web -sys a", "hagrp -switch zone -to a");
    }

    @Test
    void aDatabaseElsewhereStopsItsProgramsForItsChildToo() {
        vcs.application("dns").on("a");
        vcs.database("db").firm(Location.GLOBAL, "dns").on("c");

        assertThat(leaving(false))
                .containsExactly(
                        "hares -offline db_lsnr -sys c",
                        "hares -offline db_ora -sys c",
                        "hagrp -offline db -sys c",
                        "hagrp -switch dns -to b",
                        "hagrp -online db -sys c");
        assertThat(returning(true)).isEmpty();
        assertThat(returning(false))
                .containsExactly(
                        "hares -offline db_lsnr -sys c",
                        "hares -offline db_ora -sys c",
                        "hagrp -offline db -sys c",
                        "hagrp -switch dns -to a",
                        "hagrp -online db -sys c");
    }

    @Test
    void aParentElsewhereWhoseChildNeverMovedIsOnlyStarted() {
        vcs.application("dns").on("a");
        vcs.database("db").firm(Location.GLOBAL, "dns").on("c");

        assertThat(commands(new GroupSequence(List.of(vcs.move("db")), "a").returning(false)))
                .containsExactly("hagrp -online db -sys c");
    }

    @Test
    void groupsThatStayAreNotStopped() {
        vcs.database("db").on("a");
        vcs.application("web").firm(Location.LOCAL, "db").on("a");

        assertThat(returning(true, "db", "web")).containsExactly("keep db");
        assertThat(returning(false, "db", "web")).containsExactly("keep web");
    }

    @Test
    void aParentElsewhereDoesNotStopForAChildThatStays() {
        vcs.application("dns").on("a");
        vcs.application("web").firm(Location.GLOBAL, "dns").on("c");

        assertThat(returning(false, "dns")).containsExactly("keep dns", "hagrp -online web -sys c");
    }

    @Test
    void theLeaveOfARebootAwaitsAChildThatWillStay() {
        vcs.database("db").on("a");
        vcs.application("web").firm(Location.LOCAL, "db").on("a");
        List<GroupMove> moves =
                vcs.moves().stream().map(move -> move.staying(true)).toList();

        assertThat(commands(new GroupSequence(moves, "a").leaving(true))).isEqualTo(leaving(true));
        assertThat(new GroupSequence(moves, "a").leaving(false).get(0).awaited())
                .containsExactly(moves.get(1));
    }

    @Test
    void aParentAwaitsOnlyTheInstanceOnTheLeavingNode() {
        GroupMove parent = new GroupMove("web", "b", false, "", List.of("db"), List.of());
        GroupMove here = new GroupMove("db", "", false);
        GroupMove elsewhere = new GroupMove("db", "b", false, "b", List.of("dns"), List.of());

        assertThat(new GroupSequence(List.of(parent, here, elsewhere), "a")
                        .leaving(false)
                        .get(0)
                        .awaited())
                .containsExactly(here);
    }

    @Test
    void databasesThatAnEarlierReleaseHasSwitchedStopTogetherForTheirReturn() {
        vcs.database("x").on("b");
        vcs.database("y").on("b");
        vcs.application("web").firm(Location.LOCAL, "dns").on("b");
        List<GroupMove> recorded = List.of(
                new GroupMove("web", "b", false, "", List.of("dns"), List.of()),
                new GroupMove("dns", "b", false),
                new GroupMove("x", "b", false),
                new GroupMove("y", "b", false));

        assertThat(commands(new GroupSequence(GroupReturns.refresh(recorded, vcs.build(), "a"), "a").returning(false)))
                .startsWith(
                        "hares -offline x_lsnr -sys b",
                        "hares -offline x_ora -sys b",
                        "hares -offline y_lsnr -sys b",
                        "hares -offline y_ora -sys b",
                        "hagrp -offline y -sys b");
    }

    @Test
    void aParentWhoseChildStaysIsSwitchedBack() {
        vcs.application("db").on("a");
        vcs.application("web").firm(Location.GLOBAL, "db").on("a");

        assertThat(returning(false, "db")).containsExactly("keep db", "hagrp -switch web -to a");
    }

    @Test
    void aDatabaseWhoseChildStaysIsStillNotSwitched() {
        vcs.application("dns").on("a");
        vcs.database("db").firm(Location.GLOBAL, "dns").on("a");

        assertThat(returning(true, "dns")).endsWith("hagrp -offline db -sys b", "hagrp -online db -sys a");
    }

    @Test
    void aParentIsDownIfOneOfItsChildrenReturns() {
        vcs.application("db").on("a");
        vcs.application("dns").on("a");
        vcs.application("web")
                .firm(Location.GLOBAL, "db")
                .firm(Location.GLOBAL, "dns")
                .on("a");

        assertThat(returning(false, "dns"))
                .containsExactly(
                        "keep dns", "hagrp -offline web -sys b", "hagrp -switch db -to a", "hagrp -online web -sys a");
    }

    @Test
    void aGroupThatWasOnlyTakenOfflineIsBroughtOnline() {
        vcs.application("web").parallel().on("a", "b");

        assertThat(returning(false)).containsExactly("hagrp -online web -sys a");
    }

    @Test
    void aBindMountGoesBeforeItsSourceEvenWithoutALink() {
        vcs.database("db").parallel().on("a");
        vcs.group("view").bindMount("view_mnt", "/view", "/db").parallel().on("a");

        assertThat(leaving(true)).endsWith("hagrp -offline view -sys a", "hagrp -offline db -sys a");
    }

    @Test
    void aProgramThatMayHoldAnotherMountStopsAfterItsParentAndBeforeThatMountReturns() {
        vcs.usingOthers.add("db");
        vcs.database("db").on("a");
        vcs.application("web").firm(Location.LOCAL, "db").on("a");
        vcs.mounts("logs", "/logs").on("a");
        vcs.mounts("common", "/common").parallel().on("a", "b");

        assertThat(returning(true))
                .containsExactly(
                        "hagrp -offline web -sys b",
                        "hares -offline db_lsnr -sys b",
                        "hares -offline db_ora -sys b",
                        "hagrp -switch logs -to a",
                        "hagrp -online common -sys a",
                        "hagrp -offline db -sys b",
                        "hagrp -online db -sys a");
    }

    @Test
    void aProgramThatMayHoldOtherMountsRunsUntilAGroupHasToUnmount() {
        vcs.usingOthers.add("db");
        vcs.database("db").on("a");
        GroupMove db = vcs.move("db");
        GroupMove switched = new GroupMove("db", "b", false).withContents(db.contents());

        assertThat(firstOfReturn(db, new GroupMove("logs", "b", true).staying(true)))
                .isEqualTo("keep logs");
        assertThat(firstOfReturn(db, new GroupMove("logs", "", true))).isEqualTo("hagrp -online logs -sys a");
        assertThat(firstOfReturn(switched, new GroupMove("dns", "b", false))).isEqualTo("hagrp -switch dns -to a");
    }

    private static String firstOfReturn(GroupMove... moves) {
        return commands(new GroupSequence(List.of(moves), "a").returning(moves[0].mounts()))
                .get(0);
    }

    @Test
    void unrelatedDatabasesReturnOneAfterTheOther() {
        vcs.database("x").on("a");
        vcs.database("y").on("a");

        assertThat(returning(true))
                .startsWith(
                        "hares -offline y_lsnr -sys b",
                        "hares -offline y_ora -sys b",
                        "hagrp -offline y -sys b",
                        "hagrp -online y -sys a");
    }

    @Test
    void theOrderThatPlansHashStopsAllProgramsThatGoFirstTogether() {
        vcs.database("x").on("b");
        vcs.database("y").on("b");
        List<GroupMove> recorded = List.of(new GroupMove("x", "b", false), new GroupMove("y", "b", false));
        GroupSequence sequence = new GroupSequence(GroupReturns.refresh(recorded, vcs.build(), "a"), "a");

        assertThat(commands(sequence.returningByKind(false)))
                .containsSequence("hares -offline y_ora -sys b", "hagrp -offline x -sys b");
        assertThat(sequence.returningByKind(true)).isEmpty();
    }
}
