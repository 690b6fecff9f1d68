package io.quiesce.steps.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.Transcript.ActLine;
import io.quiesce.run.plan.DrawnRow;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ActsThatStayTest {

    private static DrawnRow row(String element, String step, String what) {
        return new DrawnRow(element, step, List.of("n1"), "all", what, "", false, "");
    }

    private static final List<DrawnRow> PLAN = List.of(
            row("ceph-stop-services/Task_StopOsds", "Stop OSDs", "systemctl stop, if 'it-may' exits 0"),
            row("run-command/Task_ActByCommand", "Set noout", "ceph osd set noout"),
            row("run-command/Task_ActByCommand", "Tell the rack", "tell ‹rack, from 'Look'›"));

    @Test
    void namesTheStepsThatActedInTheOrderOfThePlan() {
        assertThat(ActsThatStay.sentence(
                        PLAN,
                        Set.of(
                                new ActLine("Task_ActByCommand", "ceph osd set noout"),
                                new ActLine("Task_StopOsds", "systemctl stop"),
                                new ActLine("Task_OfAStack", "x"))))
                .contains("These steps are not rolled back: Stop OSDs, Set noout");
    }

    @Test
    void givesNoSentenceIfNoActWasSent() {
        assertThat(ActsThatStay.sentence(PLAN, Set.of())).isEmpty();
    }
}
