package io.quiesce.runbooks.release;

import io.quiesce.runbooks.rules.FlowRules;
import io.quiesce.runbooks.rules.model.DeploymentFault;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;

/**
 * The rules of today that a stored version of a runbook breaks.
 *
 * @param violations at least one
 */
public record StoredFaults(String definitionId, String runbook, int version, List<Violation> violations) {

    public StoredFaults {
        violations = List.copyOf(violations);
    }

    /** An element that no run reaches does no harm. */
    public boolean isRefused() {
        return violations.stream().anyMatch(violation -> violation.rule() != Rule.UNREACHABLE_ELEMENT);
    }

    /** Whether a run in progress would no longer do what its diagram meant. */
    public boolean isOutdated() {
        return violations.stream().anyMatch(violation -> violation.rule() == Rule.OUTDATED_FORM);
    }

    /** On battery, a shutdown that may stop short is better than none. Its result says how far it got. */
    public boolean startsOnBattery() {
        return violations.stream()
                .map(Violation::rule)
                .allMatch(rule -> rule == Rule.SCRIPT_TIMEOUT || FlowRules.RULES.contains(rule));
    }

    public String headline() {
        return (isRefused()
                        ? "Version %d of %s breaks the rules for diagrams, and cannot be started."
                        : "Version %d of %s has elements that never run.")
                .formatted(version, runbook);
    }

    /** Returns a sentence for each fault, with its place and its remedy. */
    public List<String> faults() {
        return DeploymentFault.groupByCause(violations).stream()
                .map(DeploymentFault::sentence)
                .toList();
    }

    public String remedy() {
        return "Download it on its page under Runbooks, correct it, and deploy it again."
                + " To return to the shipped runbook, deploy the files in the download's subfolder 'shipped' instead.";
    }

    /** Names only the first fault. */
    public String text() {
        return String.join(" ", headline(), faults().get(0), remedy());
    }
}
