package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.folder.Shipped.redrawn;
import static io.quiesce.runbooks.folder.Shipped.swapped;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.Shipped;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules accept harmless changes to a shipped runbook. */
class HarmlessChangesTest {

    private static final String HEALTH = "open-vstorage-health-check";
    private static final String DIAGRAM = "processes/" + HEALTH + ".bpmn";
    private static final String START = "forms/" + HEALTH + "-start.form";

    record Change(String does, UnaryOperator<Map<String, String>> change) {
        @Override
        public String toString() {
            return does;
        }
    }

    static Stream<Change> changes() {
        return Stream.of(
                new Change("a further field on the start form", HarmlessChangesTest::withTicket),
                new Change(
                        "blanks in the name of a step", it -> swapped(it, DIAGRAM, "${takeLease}", "${ takeLease }")),
                drawn("a user task without a form", it -> afterLease(it, "Task_CheckDoor")),
                drawn(
                        "a due date in four hours",
                        it -> afterLease(it, "Task_CheckDoor")
                                .setCamundaDueDate("${dateTime().plusHours(4).toDate()}")),
                drawn(
                        "a due date tomorrow at six",
                        it -> afterLease(it, "Task_CheckDoor")
                                .setCamundaDueDate(
                                        "${ dateTime().plusDays(1).withTimeAtStartOfDay().withHourOfDay(6).toDate() }")));
    }

    private static Map<String, String> withTicket(Map<String, String> runbook) {
        String ticketFirst = """
                "components": [ { "label": "Ticket", "type": "textfield", "id": "Field_Ticket", "key": "ticket",
                  "validate": { "maxLength": 40 } },""";
        return Shipped.edited(runbook, START, form -> form.replaceFirst("\"components\": \\[", ticketFirst));
    }

    private static Change drawn(String does, Consumer<BpmnModelInstance> change) {
        return new Change(does, it -> redrawn(it, DIAGRAM, change));
    }

    /** Draws a task onto the flow that leaves <i>Lock cluster</i>. */
    private static UserTask afterLease(BpmnModelInstance diagram, String id) {
        FlowNode lock = diagram.getModelElementById("Task_TakeLease");
        SequenceFlow flow = lock.getOutgoing().iterator().next();
        FlowNode next = flow.getTarget();
        flow.getParentElement().removeChildElement(flow);
        lock.builder().userTask(id).name("Check the door").connectTo(next.getId());
        return diagram.getModelElementById(id);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void keepAllRules(Change change) {
        assertThat(Shipped.broken(change.change().apply(Shipped.runbook(HEALTH))))
                .isEmpty();
    }
}
