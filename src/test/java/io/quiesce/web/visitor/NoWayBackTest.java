package io.quiesce.web.visitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.RunTranscript.PointOfNoReturn;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NoWayBackTest {

    private static final Optional<PointOfNoReturn> ASKED =
            Optional.of(new PointOfNoReturn("vx-4", Instant.parse("2026-03-14T03:20:36Z")));

    @Test
    void saysSinceWhenAndWhy() {
        assertThat(RunSentences.noWayBack(ASKED, false))
                .isEqualTo("This run is past the point of no return: vx-4 was asked to leave"
                        + " at 2026-03-14 03:20:36 UTC. It can no longer be aborted.");
    }

    @Test
    void speaksOfTasklistOnlyWhileATaskIsOpen() {
        assertThat(RunSentences.noWayBack(ASKED, true)).endsWith("can still answer its questions.");
        assertThat(RunSentences.noWayBack(ASKED, false)).doesNotContain("Tasklist");
        assertThat(RunSentences.noWayBack(Optional.empty(), false)).doesNotContain("Tasklist");
    }

    @Test
    void namesNoPointOfNoReturnIfNoneIsRecorded() {
        assertThat(RunSentences.noWayBack(Optional.empty(), false))
                .isEqualTo("The runbook does not allow an abort at this point. The run continues.");
    }
}
