package io.quiesce.story;

import io.quiesce.runbooks.rules.DeploymentRules;
import io.quiesce.runbooks.rules.FlowRules;
import io.quiesce.runbooks.rules.RunbookRules;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Submission;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import org.springframework.context.annotation.Primary;

/**
 * The product's rules, of which a story can switch off those about arrows and outdated forms, as they were missing in release 1.4.0. A loop
 * without a pause stays refused, because the time of a story would never pass.
 */
@Primary
public final class SwitchableRules implements DeploymentRules {

    private final RunbookRules rules;
    private volatile boolean checksArrows = true;

    SwitchableRules(RunbookRules rules) {
        this.rules = rules;
    }

    public void checkArrows(boolean checks) {
        checksArrows = checks;
    }

    @Override
    public List<Violation> violations(Submission submission) {
        return rules.violations(submission).stream()
                .filter(violation -> checksArrows
                        || violation.rule() == Rule.ENDLESS_LOOP
                        || !(FlowRules.RULES.contains(violation.rule()) || violation.rule() == Rule.OUTDATED_FORM))
                .toList();
    }

    @Override
    public List<Violation> violationsOnThisServer(Submission submission) {
        return rules.violationsOnThisServer(submission);
    }
}
