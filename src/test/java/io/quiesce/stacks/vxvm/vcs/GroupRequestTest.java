package io.quiesce.stacks.vxvm.vcs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.vcs.GroupLink.Location;
import io.quiesce.stacks.vxvm.vcs.GroupRequest.Kind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The database group has been planned to move from a to b, and the tests change its state afterwards. */
class GroupRequestTest {

    private final SampleVcs vcs = new SampleVcs();
    private final SampleGroup db = vcs.database("db").on("a");
    private final GroupMove move = vcs.move("db");

    private GroupRequest request(Kind kind) {
        return request(kind, "");
    }

    private GroupRequest request(Kind kind, String program) {
        return new GroupRequest(kind, move, program, List.of(), "a");
    }

    private boolean isDone(GroupRequest request) {
        return request.isDone(vcs.build(), List.of(request.move()));
    }

    private String command(Kind kind) {
        return request(kind).commandFor(db.build()).line();
    }

    @ParameterizedTest
    @CsvSource({"ONLINE, false", "STOPPING, false", "STARTING, false", "OFFLINE, true"})
    void aProgramIsStoppedOnlyOnceItIsOffline(Resource.State state, boolean isStopped) {
        db.state("a", "db_lsnr", state);

        assertThat(isDone(request(Kind.STOP_PROGRAM, "db_lsnr"))).isEqualTo(isStopped);
        assertThat(isDone(request(Kind.STOP_PROGRAM, "db_ora"))).isFalse();
    }

    @Test
    void aGroupWithoutItsProgramsIsNotStoppedYet() {
        db.without("a", "db_lsnr", "db_ora");
        assertThat(isDone(request(Kind.STOP))).isFalse();

        db.on();
        assertThat(isDone(request(Kind.STOP))).isTrue();
    }

    @Test
    void aStartIsDoneOnceAllThatRanIsOnlineAgain() {
        db.on("b").without("b", "db_lsnr");
        assertThat(isDone(request(Kind.START))).isFalse();

        db.on("b");
        assertThat(isDone(request(Kind.START))).isTrue();
    }

    @Test
    void aStartDoesNotWaitForAResourceThatWasOfflineBefore() {
        db.resource("spare", "Application").on("b").without("b", "spare");

        assertThat(isDone(request(Kind.START))).isTrue();
    }

    @Test
    void aStartDoesNotWaitForAResourceThatWasDisabledMeanwhile() {
        db.on("b").without("b", "db_lsnr").disableResource("db_lsnr", "b");

        assertThat(isDone(request(Kind.START))).isTrue();
    }

    @Test
    void aFailoverToAThirdSystemCountsAsArrived() {
        db.on("c");

        assertThat(isDone(request(Kind.START))).isTrue();
    }

    @Test
    void aGroupThatSomebodyElseHasStoppedIsNotStarted() {
        db.on();

        assertThat(request(Kind.START).isDone(vcs.build(), List.of())).isTrue();
        assertThat(isDone(request(Kind.START))).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void noRequestIsDoneForAGroupThatVcsDoesNotKnow(Kind kind) {
        assertThat(request(kind).isDone(new SampleVcs().build(), List.of())).isFalse();
    }

    @Test
    void aGroupThatRunsNowhereIsStartedAsAWhole() {
        db.on();

        assertThat(command(Kind.START)).isEqualTo("hagrp -online db -sys b");
        assertThat(command(Kind.KEEP)).isEqualTo("hagrp -online db -sys b");
        assertThat(command(Kind.START_AT_ORIGIN)).isEqualTo("hagrp -online db -sys a");
    }

    @Test
    void aHalfStoppedGroupGetsItsProgramsFromTheBottomUp() {
        db.without("a", "db_lsnr", "db_ora");
        assertThat(command(Kind.START_AT_ORIGIN)).isEqualTo("hares -online db_ora -sys a");

        db.on("a").without("a", "db_lsnr");
        assertThat(command(Kind.START_AT_ORIGIN)).isEqualTo("hares -online db_lsnr -sys a");
    }

    @Test
    void aGroupThatIsStartingGetsNoCommandForAResource() {
        db.on("b").without("b", "db_lsnr").flags("b", "PARTIAL", "STARTING");

        assertThat(command(Kind.START)).isEqualTo("hagrp -online db -sys b");
    }

    @Test
    void aGroupThatHasFailedOverIsCompletedWhereItRuns() {
        db.on("c").without("c", "db_lsnr");

        assertThat(command(Kind.START)).isEqualTo("hares -online db_lsnr -sys c");
    }

    @Test
    void theWayBackStopsTheGroupWhereItRunsNow() {
        db.on("c");

        assertThat(request(Kind.STOP_PROGRAM_FOR_RETURN, "db_ora")
                        .commandFor(db.build())
                        .line())
                .isEqualTo("hares -offline db_ora -sys c");
        assertThat(request(Kind.STOP_FOR_RETURN).stoppedOn(db.build())).contains("c");
        assertThat(isDone(request(Kind.STOP_FOR_RETURN))).isFalse();
    }

    @Test
    void theWayBackDoesNotStopAGroupThatIsHereAlready() {
        assertThat(isDone(request(Kind.STOP_PROGRAM_FOR_RETURN, "db_ora"))).isTrue();
        assertThat(isDone(request(Kind.STOP_FOR_RETURN))).isTrue();
        assertThat(isDone(request(Kind.START_AT_ORIGIN))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c"})
    void aGroupIsKeptIfItRunsInFullAnywhere(String system) {
        db.on(system);
        assertThat(isDone(request(Kind.KEEP))).isTrue();

        db.without(system, "db_lsnr");
        assertThat(isDone(request(Kind.KEEP))).isFalse();
    }

    @Test
    void aSwitchStopsTheGroupWhereItRunsAndAStartNowhere() {
        assertThat(request(Kind.SWITCH).stoppedOn(db.build())).contains("a");
        assertThat(request(Kind.START).stoppedOn(db.build())).isEmpty();
    }

    @Test
    void onlyTheFirstProgramBeginsTheOutage() {
        assertThat(request(Kind.STOP_PROGRAM, "db_lsnr").beginsOutage(db.build()))
                .isTrue();

        db.without("a", "db_lsnr");
        assertThat(request(Kind.STOP_PROGRAM, "db_ora").beginsOutage(db.build()))
                .isFalse();
        assertThat(request(Kind.STOP).isHalfStopped(db.build())).isTrue();
    }

    @Test
    void theStopOfAParentBeginsAnOutageOnlyIfItsChildHasMounts() {
        vcs.application("dns").on("a");
        ServiceGroup web =
                vcs.application("web").firm(Location.LOCAL, "db").on("a").build();
        ServiceGroup mail =
                vcs.application("mail").firm(Location.LOCAL, "dns").on("a").build();

        assertThat(new GroupRequest(Kind.STOP, vcs.move("web"), "", List.of(move), "a").beginsOutage(web))
                .isTrue();
        assertThat(new GroupRequest(Kind.STOP, vcs.move("mail"), "", List.of(vcs.move("dns")), "a").beginsOutage(mail))
                .isFalse();
    }

    @Test
    void noProgramStopsForATargetThatCannotTakeTheGroup() {
        GroupRequest first = request(Kind.STOP_PROGRAM, "db_lsnr");
        assertThat(first.obstacle(vcs.build(), db.build())).isEmpty();

        db.disabledOn("b");
        assertThat(first.obstacle(vcs.build(), db.build())).isPresent();
    }

    @Test
    void noProgramStopsForAReturnToAFrozenSystem() {
        db.on("b");
        vcs.frozenSystems.add("a");

        assertThat(request(Kind.STOP_PROGRAM_FOR_RETURN, "db_lsnr").obstacle(vcs.build(), db.build()))
                .isPresent();
        assertThat(request(Kind.KEEP).obstacle(vcs.build(), db.build())).isEmpty();
    }

    @Test
    void noProgramStopsUnderAFirmParentThatHasStartedMeanwhile() {
        vcs.application("soft").soft(Location.LOCAL, "db").on("a");
        assertThat(request(Kind.STOP_PROGRAM, "db_lsnr").obstacle(vcs.build(), db.build()))
                .isEmpty();

        vcs.application("web").firm(Location.GLOBAL, "db").on("c");
        assertThat(request(Kind.STOP_PROGRAM, "db_lsnr").obstacle(vcs.build(), db.build()))
                .get()
                .asString()
                .contains("web");
    }

    @Test
    void noParentStopsForAFrozenChild() {
        vcs.application("web").firm(Location.LOCAL, "db").on("a");
        GroupMove web = vcs.move("web");
        db.frozen();

        assertThat(new GroupRequest(Kind.STOP, web, "", List.of(move), "a").frozenGroup(vcs.build()))
                .contains("db");
        assertThat(new GroupRequest(Kind.START, web, "", List.of(move), "a").frozenGroup(vcs.build()))
                .isEmpty();
    }

    @Test
    void onlyTheLastRequestOfTheWayBackEndsTheChange() {
        assertThat(Stream.of(Kind.values()).filter(kind -> request(kind).putsBack()))
                .containsExactly(Kind.SWITCH_BACK, Kind.START_AT_ORIGIN, Kind.KEEP);
    }
}
