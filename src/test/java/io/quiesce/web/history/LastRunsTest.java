package io.quiesce.web.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.row.RunState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LastRunsTest {

    private static final Instant THEN = Instant.parse("2026-03-14T03:00:00Z");

    private static final RunFacts OFF = run("stop", "n1", "End_Off");
    private static final RunFacts BACK = run("start", "", "End_Back");
    private static final RunFacts CHECK_BROKEN_OFF = run("check", "", "End_Aborted");
    private static final RunFacts LEFT = run("leave", "n1", "End_Left");

    private static final RunbookEnds ENDS = new RunbookEnds(List.of(
            new StartableRunbook(
                    "stop", "Stop", "", List.of(end("End_Off", Tone.good, "start")), false, RunbookAction.NONE),
            new StartableRunbook(
                    "start", "Start", "", List.of(end("End_Back", Tone.good, "")), false, RunbookAction.NONE),
            new StartableRunbook(
                    "check", "Check", "", List.of(end("End_Aborted", Tone.bad, "")), false, RunbookAction.NONE),
            new StartableRunbook(
                    "leave", "Leave", "", List.of(end("End_Left", Tone.good, "join")), false, RunbookAction.NONE),
            new StartableRunbook(
                    "join", "Join", "", List.of(end("End_Joined", Tone.good, "")), false, RunbookAction.NONE)));

    private static RunbookEnd end(String id, Tone tone, String next) {
        Optional<String> following = Optional.of(next).filter(name -> !name.isEmpty());
        return new RunbookEnd(id, id, Optional.of(tone), following, Optional.empty(), Optional.empty());
    }

    private static RunFacts run(String runbook, String node, String end) {
        RunbookVersion version = new RunbookVersion(runbook + ":1:1", runbook, runbook, 1);
        return new RunFacts(
                runbook + node, version, "ovs", node, "olga", "why", THEN, THEN, end, end, List.of(), RunState.ended);
    }

    private static Optional<RunFacts> decisive(RunFacts... latestFirst) {
        return LastRuns.decisive(List.of(latestFirst), ENDS);
    }

    @Test
    void aBrokenOffCheckDoesNotSupersedeAShutdown() {
        assertThat(decisive(CHECK_BROKEN_OFF, OFF)).contains(OFF);
    }

    @Test
    void aRestartSupersedesAShutdown() {
        assertThat(decisive(BACK, OFF)).contains(BACK);
        assertThat(decisive(CHECK_BROKEN_OFF, BACK, OFF)).contains(CHECK_BROKEN_OFF);
    }

    @Test
    void aRejoinSupersedesOnlyTheStopOfTheSameNode() {
        assertThat(decisive(run("join", "n2", "End_Joined"), LEFT)).contains(LEFT);
        assertThat(decisive(run("join", "n1", "End_Joined"), LEFT)).isNotEqualTo(Optional.of(LEFT));
    }

    @Test
    void aShutdownAgesButAStoppedServerDoesNot() {
        RunFacts later = run("join", "n2", "End_Joined");

        assertThat(decisive(later, later, later, later, later, OFF)).contains(OFF);
        assertThat(decisive(later, later, later, later, later, BACK, OFF)).contains(later);
        assertThat(decisive(later, later, later, later, later, run("stop", "", "End_Off")))
                .contains(later);
    }

    @Test
    void beforeTheFirstRunNothingIsKnown() {
        assertThat(decisive()).isEmpty();
    }
}
