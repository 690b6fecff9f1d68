package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Submission;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;

/** The rules that each deployment must pass before it takes effect. */
@FunctionalInterface
public interface DeploymentRules {

    /** Returns the violations, ordered by file; empty if the deployment may take effect. */
    List<Violation> violations(Submission submission);

    /** Applies only the rules that depend on this server and its inventory, for files that pass all others. */
    default List<Violation> violationsOnThisServer(Submission submission) {
        return violations(submission);
    }
}
