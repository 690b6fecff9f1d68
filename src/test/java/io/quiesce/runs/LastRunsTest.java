package io.quiesce.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runs.LiveRun.Facts;
import io.quiesce.runs.LiveRun.State;
import io.quiesce.runs.SearchChoices.End;
import io.quiesce.runs.SearchChoices.Ends;
import io.quiesce.runs.SearchChoices.Runbook;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LastRunsTest {

    private static final Instant THEN = Instant.parse("2026-03-14T03:00:00Z");

    private static final Facts OFF = run("stop", "n1", "End_Off");
    private static final Facts BACK = run("start", "", "End_Back");
    private static final Facts CHECK_BROKEN_OFF = run("check", "", "End_Aborted");
    private static final Facts LEFT = run("leave", "n1", "End_Left");

    private static final Ends ENDS = new Ends(List.of(
            new Runbook("stop", "Stop", "", List.of(end("End_Off", Tone.good, "start")), false),
            new Runbook("start", "Start", "", List.of(end("End_Back", Tone.good, "")), false),
            new Runbook("check", "Check", "", List.of(end("End_Aborted", Tone.bad, "")), false),
            new Runbook("leave", "Leave", "", List.of(end("End_Left", Tone.good, "join")), false),
            new Runbook("join", "Join", "", List.of(end("End_Joined", Tone.good, "")), false)));

    private static End end(String id, Tone tone, String next) {
        return new End(
                id,
                id,
                Optional.empty(),
                Optional.of(tone),
                Optional.of(next).filter(name -> !name.isEmpty()),
                Optional.empty());
    }

    private static Facts run(String runbook, String node, String end) {
        return new Facts(
                runbook + node,
                new LiveRun.Runbook(runbook + ":1:1", runbook, runbook, 1),
                "ovs",
                node,
                "olga",
                "why",
                THEN,
                THEN,
                end,
                end,
                List.of(),
                State.ended);
    }

    private static Optional<Facts> telling(Facts... latestFirst) {
        return LastRuns.telling(List.of(latestFirst), ENDS);
    }

    @Test
    void whatARunHasLeftStaysWhenALaterOneWasBrokenOff() {
        assertThat(telling(CHECK_BROKEN_OFF, OFF)).contains(OFF);
    }

    @Test
    void whatALaterRunHasBroughtBackIsLeftNoMore() {
        assertThat(telling(BACK, OFF)).contains(BACK);
        assertThat(telling(CHECK_BROKEN_OFF, BACK, OFF)).contains(CHECK_BROKEN_OFF);
    }

    @Test
    void theReturnOfOneNodeSaysNothingOfAnother() {
        assertThat(telling(run("join", "n2", "End_Joined"), LEFT)).contains(LEFT);
        assertThat(telling(run("join", "n1", "End_Joined"), LEFT)).isNotEqualTo(Optional.of(LEFT));
    }

    @Test
    void beforeTheFirstRunNothingIsKnown() {
        assertThat(telling()).isEmpty();
    }
}
