package io.quiesce.web.live;

import static io.quiesce.web.live.TurnRow.Mark.active;
import static io.quiesce.web.live.TurnRow.Mark.ahead;
import static io.quiesce.web.live.TurnRow.Mark.done;
import static io.quiesce.web.live.TurnRow.Mark.unneeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.series.TurnState;
import io.quiesce.web.live.Stages.Kind;
import io.quiesce.web.live.Stages.Stage;
import io.quiesce.web.live.TurnRow.Kernel;
import java.util.List;
import org.junit.jupiter.api.Test;

class TurnRowTest {

    private static final List<Stage> STAGES = List.of(
            new Stage("Check", Kind.OTHER, ""),
            new Stage("Reboot", Kind.REBOOT, ""),
            new Stage("Health", Kind.OTHER, ""));
    private static final Kernel REBOOTED = new Kernel("a", "6.1", "6.2", true, false);
    private static final Kernel SPARED = new Kernel("b", "6.2", "", true, true);

    @Test
    void onlyTheRunningTurnIsAtItsStage() {
        assertThat(TurnRow.marks(TurnState.RUNNING, STAGES, 1, List.of(REBOOTED)))
                .containsExactly(done, active, ahead);
        assertThat(TurnRow.marks(TurnState.WAITING, STAGES, 1, List.of(REBOOTED)))
                .containsExactly(ahead, ahead, ahead);
    }

    @Test
    void aRebootIsTickedOffOnlyIfANodeNeededIt() {
        assertThat(TurnRow.marks(TurnState.DONE, STAGES, 0, List.of(SPARED))).containsExactly(done, unneeded, done);
        assertThat(TurnRow.marks(TurnState.DONE, STAGES, 0, List.of(SPARED, REBOOTED)))
                .containsOnly(done);
    }

    @Test
    void aFailedTurnHasNoTicksBecauseAnyOfItsStepsMayHaveBeenSkipped() {
        assertThat(TurnRow.marks(TurnState.FAILED, STAGES, 2, List.of(REBOOTED)))
                .isEmpty();
    }
}
