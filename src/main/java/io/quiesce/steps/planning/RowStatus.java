package io.quiesce.steps.planning;

import io.quiesce.core.facts.StepKind;
import io.quiesce.run.execution.SentSteps.SentPaths;
import io.quiesce.runbooks.rules.model.DrawnAct;
import io.quiesce.steps.support.SharedSteps;

/** Whether a command of the plan has run by the time of the approval. */
public enum RowStatus {
    TO_COME(""),
    RAN("run already"),
    /** It is drawn before the approval, and was refused or bypassed there. */
    NOT_RUN("not run");

    private final String label;

    RowStatus(String label) {
        this.label = label;
    }

    /** @param act the act that the row was made from */
    public static RowStatus of(DrawnRow row, DrawnAct act, SentPaths sent) {
        if ((row.kind() == StepKind.change ? sent.changed() : sent.any()).contains(act.path())) {
            return RAN;
        }
        return switch (act.stage()) {
            case BEFORE_SURVEY -> NOT_RUN;
            // a read-only command there runs after the plan is made, but before anybody reads it
            case BEFORE_APPROVAL -> SharedSteps.kindOf(act) == StepKind.change ? NOT_RUN : RAN;
            case LATER -> TO_COME;
        };
    }

    String label() {
        return label;
    }
}
