package io.quiesce.core.facts;

import org.jspecify.annotations.Nullable;

/**
 * One action that a run is going to take.
 *
 * @param where a node, a volume or a cluster
 * @param what a description that begins with a verb
 * @param power the node's power state afterwards; null if the action does not change it
 */
public record PlannedAct(String where, String what, @Nullable PlannedPower power, StepKind kind) {

    public PlannedAct(String where, String what, @Nullable PlannedPower power) {
        this(where, what, power, StepKind.change);
    }

    public PlannedAct(String where, String what) {
        this(where, what, null);
    }

    public PlannedAct ofKind(StepKind other) {
        return new PlannedAct(where, what, power, other);
    }
}
