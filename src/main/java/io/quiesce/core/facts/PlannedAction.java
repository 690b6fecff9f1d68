package io.quiesce.core.facts;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One action that a run is going to take.
 *
 * @param where a node, a volume or a cluster
 * @param what a description that begins with a verb
 * @param power the node's power state afterwards; null if the action does not change it
 * @param command the lines that do it, for people to read; null if it sends no change, or {@code what} has the line
 * @param step the bean name of the step that does it; null if it directly follows the previous action
 * @param irreversible whether it is the point of no return
 */
public record PlannedAction(
        String where,
        String what,
        @Nullable PlannedPower power,
        StepKind kind,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String command,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String step,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean irreversible) {

    public PlannedAction(String where, String what, @Nullable PlannedPower power, StepKind kind) {
        this(where, what, power, kind, null, null, false);
    }

    public PlannedAction(String where, String what, @Nullable PlannedPower power) {
        this(where, what, power, StepKind.change);
    }

    public PlannedAction(String where, String what) {
        this(where, what, null);
    }

    public PlannedAction withKind(StepKind other) {
        return new PlannedAction(where, what, power, other, command, step, irreversible);
    }

    public PlannedAction doneBy(String bean) {
        return new PlannedAction(where, what, power, kind, command, bean, irreversible);
    }

    public PlannedAction asIrreversible() {
        return new PlannedAction(where, what, power, kind, command, step, true);
    }

    /**
     * Returns a copy that shows this command. If an invalid name keeps the command from being built, it is omitted:
     * such a name blocks the plan anyway.
     */
    public PlannedAction withCommand(Supplier<String> line) {
        try {
            return new PlannedAction(where, what, power, kind, line.get(), step, irreversible);
        } catch (IllegalArgumentException unusable) {
            return this;
        }
    }
}
