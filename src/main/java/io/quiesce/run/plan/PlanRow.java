package io.quiesce.run.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.StepKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of a plan. Forms show the first four components as columns.
 *
 * @param order its number, shared by steps that happen together; null if the step has no place in the order
 * @param node where it runs, as one text
 * @param role the role of that node; null if the stack has none
 * @param what the whole step as one text
 * @param drawn the parts of {@code node} and {@code what}, if the step comes from the diagram
 * @param command the lines that a step of a stack in Java sends
 * @param step the {@link StepPosition#step} that does it; null once the row has its place in the plan
 * @param summary what it does together with the neighbours that have the same summary; usually null
 * @param irreversible whether it is the point of no return
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PlanRow(
        @Nullable Integer order,
        String node,
        @Nullable String role,
        String what,
        StepKind kind,
        @Nullable DrawnStep drawn,
        @Nullable String command,
        @Nullable String step,
        @Nullable String summary,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean irreversible) {

    public PlanRow(
            @Nullable Integer order,
            String node,
            @Nullable String role,
            String what,
            StepKind kind,
            @Nullable DrawnStep drawn) {
        this(order, node, role, what, kind, drawn, null, null, null, false);
    }

    public PlanRow placedAt(@Nullable Integer number) {
        return new PlanRow(number, node, role, what, kind, drawn, command, null, summary, irreversible);
    }

    /** Returns a copy that a plan shows where the step with this bean name is drawn. */
    public PlanRow ofStep(String bean) {
        return new PlanRow(order, node, role, what, kind, drawn, command, bean, summary, irreversible);
    }

    PlanRow withSummary(String text) {
        return new PlanRow(order, node, role, what, kind, drawn, command, step, text, irreversible);
    }

    /** Returns one row for each action, numbered from 1. */
    public static List<PlanRow> numbered(List<PlannedAction> actions) {
        List<PlanRow> rows = new ArrayList<>();
        actions.forEach(action -> rows.add(new PlanRow(
                rows.size() + 1,
                action.where(),
                null,
                action.what(),
                action.kind(),
                null,
                action.command(),
                action.step(),
                null,
                action.irreversible())));
        return List.copyOf(rows);
    }
}
