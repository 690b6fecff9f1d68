package io.quiesce.runbooks.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.runbooks.Sketch;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** An editor breaks a rule on purpose, and says why. */
class ExceptionTest {

    private static final String POWER_OFF = "processes/power-off-nodes.bpmn";
    private static final String REASON = "this cluster has no virtual machines";

    private static Map<String, String> shutdown(Consumer<Sketch> powerOff) {
        Map<String, String> runbook = Shipped.edited(
                Shipped.runbook("open-vstorage-shutdown"), "processes/open-vstorage-shutdown.bpmn", text -> {
                    Sketch sketch = Sketch.of(text);
                    sketch.takeOut(sketch.byId("Call_StopVirtualMachines"));
                    return sketch.text();
                });
        runbook.remove("processes/stop-virtual-machines.bpmn");
        return Shipped.edited(runbook, POWER_OFF, text -> {
            Sketch sketch = Sketch.of(text);
            powerOff.accept(sketch);
            return sketch.text();
        });
    }

    @Test
    void isRefusedWithoutTheException() {
        assertThat(Shipped.broken(shutdown(sketch -> {})))
                .extracting(Violation::rule, Violation::element)
                .containsExactly(tuple(Rule.STEP_TOO_EARLY, "Task_PowerOffNodes"));
    }

    @Test
    void passesWithItAndTheReasonIsReadByWhoeverApproves() {
        Map<String, String> runbook = excepting("Task_PowerOffNodes", "step-too-early");

        assertThat(Shipped.broken(runbook)).isEmpty();
        assertThat(RuleExemption.findAll(Shipped.submission(runbook)))
                .singleElement()
                .satisfies(exception -> {
                    assertThat(exception.reason()).isEqualTo(REASON);
                    assertThat(exception.name()).isEqualTo("Power off nodes");
                });
    }

    @Test
    void ofAnotherRuleOrElementLetsNothingPass() {
        assertThat(Shipped.broken(excepting("Task_PowerOffNodes", "step-without-its-end")))
                .isNotEmpty();
        assertThat(Shipped.broken(excepting("Task_SelectNodes", "step-too-early")))
                .isNotEmpty();
    }

    private static Map<String, String> excepting(String element, String rule) {
        return shutdown(sketch -> sketch.annotate(sketch.byId(element), "Exception to " + rule + ": " + REASON));
    }
}
