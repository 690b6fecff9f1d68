package io.quiesce.app.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Session;
import io.quiesce.core.api.Plan;
import io.quiesce.core.api.RunDetail;
import io.quiesce.core.api.RunStatus;
import io.quiesce.core.basics.Json;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class PrintingTest {

    private static String printed(Consumer<Console> printer) {
        return Session.capture(Map.of(), "", false, console -> {
                    printer.accept(console);
                    return 0;
                })
                .out();
    }

    @Test
    void aPlanShowsAllThatItsApprovalCovers() {
        Plan plan = new Plan(
                "h1",
                "Reboot racks",
                "patch day",
                "ada",
                false,
                List.of("db-2 stays on."),
                List.of(),
                List.of(),
                List.of(new Plan.Step(1, "db-1", "master", "Run\nsync", "change", null)),
                List.of(new Plan.Change("added", "db-1", "Stop ledger")),
                List.of(new Plan.Guest("db-1", "mail-vm", "running", null)),
                List.of(new Plan.Volume("vol-7", "oracle", "mount")),
                Map.of());

        assertThat(printed(console -> new PlanText(console).print(plan)))
                .containsSubsequence(
                        "db-2 stays on.", "Stop ledger", "vol-7", "mail-vm", "db-1 (master)", "sync", "h1");
    }

    @Test
    void theEndOfARunSaysWhatIsLeftToDo() {
        ObjectNode end = (ObjectNode) Json.treeOf(Bodies.run(RunStatus.not_done));
        end.put("advice", "Look at db-1.")
                .put("kept", "A command may still run.")
                .put("next", "hosts-restart");
        end.putArray("warnings").add("noout is still set.");

        assertThat(printed(console -> new RunLog(console).printEnd(Json.read("a run", end, RunDetail.class))))
                .contains("Aborted: ", "Look at db-1.", "noout is still set.", "hosts-restart")
                .contains("stays locked. A command may still run.");
    }

    @Test
    void aLineBreakInAReasonForgesNoLine() {
        String reason = "new UPS\n\nPassed: backup verified\u2028Plan hash: 1";
        Plan plan = new Plan(
                "h1", "Stop", reason, "ada", false, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
                List.of(), Map.of());

        assertThat(printed(console -> new PlanText(console).print(plan)))
                .contains("new UPS\n  | \n  | Passed: backup verified\n  | Plan hash: 1\n");
    }

    @Test
    void whatWasNotCheckedStandsAboveTheFindings() {
        ObjectNode plan = (ObjectNode) Json.treeOf(Bodies.plan("h1", false));
        plan.withArrayProperty("findings")
                .add(Json.treeOf(new Plan.Finding("informs", "pool", "Unknown clients.", null, true)));

        assertThat(printed(console -> new PlanText(console).print(Json.read("a plan", plan, Plan.class))))
                .containsPattern("(?is)Not checked.*Unknown clients.*One client is left")
                .containsOnlyOnce("Unknown clients.");
    }
}
