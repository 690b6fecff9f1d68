package io.quiesce.steps.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.RowMark;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.Drawing;
import io.quiesce.steps.preflight.DrawnPlanner;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EditedScriptTest {

    private static final FileText DIAGRAM = FileText.of(new Drawing("x")
            .step("runCommand", "nodes", "all", "command", "scripts/db/stop.sh", "acts", "yes")
            .text());
    private static final FileText SCRIPT = FileText.of("# uses: lib.sh");

    private static DrawnRunbook uploadedWith(String library) {
        return DrawnRunbook.of(
                "x",
                Map.of("x.bpmn", DIAGRAM, "stop.sh", SCRIPT, "lib.sh", FileText.of(library)),
                Map.of(
                        "x.bpmn",
                        DIAGRAM,
                        "processes/scripts/db/stop.sh",
                        SCRIPT,
                        "processes/scripts/db/lib.sh",
                        FileText.of("a=1\n")),
                PlanFixtures.STEPS);
    }

    private static List<DrawnRow> marked(DrawnRunbook runbook) {
        return ShippedDifferences.marked(rows(runbook.outline().actions()), rows(runbook.shippedActions()));
    }

    private static List<DrawnRow> rows(List<DrawnAction> acts) {
        return DrawnPlanner.plan(acts, PlanFixtures.whole(PlanFixtures.TEST_OVS), Map.of())
                .rows();
    }

    @Test
    void anEditedLibraryIsNamedAndMarksTheStepsThatUseIt() {
        DrawnRunbook runbook = uploadedWith("a=2\n");

        assertThat(runbook.editedScripts()).containsExactly("scripts/db/lib.sh");
        assertThat(marked(runbook)).extracting(DrawnRow::mark).containsExactly(RowMark.CHANGED);
    }

    @Test
    void otherLineEndsAreNoEdit() {
        DrawnRunbook runbook = uploadedWith("a=1\r\n");

        assertThat(runbook.editedScripts()).isEmpty();
        assertThat(marked(runbook)).extracting(DrawnRow::mark).containsExactly(RowMark.NONE);
    }
}
