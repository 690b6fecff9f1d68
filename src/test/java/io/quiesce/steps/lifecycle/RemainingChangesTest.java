package io.quiesce.steps.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.RunTranscript.ChangeLine;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.steps.planning.PlanFixtures;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RemainingChangesTest {

    private static DrawnRow row(String element, String step, String what) {
        return PlanFixtures.row(element, step, List.of("n1"), "all", what, "", false, "");
    }

    private static final List<DrawnRow> PLAN = List.of(
            row("ceph-stop-services/Task_StopOsds", "Stop OSDs", "systemctl stop, if 'it-may' exits 0"),
            row("run-command/Task_ActByCommand", "Set noout", "ceph osd set noout"),
            row("run-command/Task_ActByCommand", "Tell the rack", "tell ‹rack, from 'Look'›"));

    @Test
    void namesTheStepsThatActedInTheOrderOfThePlan() {
        assertThat(RemainingChanges.sentence(
                        PLAN,
                        Set.of(
                                new ChangeLine("Task_ActByCommand", "ceph osd set noout"),
                                new ChangeLine("Task_StopOsds", "systemctl stop"),
                                new ChangeLine("Task_OfAStack", "x"))))
                .contains("These steps are not rolled back: Stop OSDs, Set noout");
    }

    @Test
    void givesNoSentenceIfNoActWasSent() {
        assertThat(RemainingChanges.sentence(PLAN, Set.of())).isEmpty();
    }
}
