package io.quiesce.runbooks.deploy;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings about the diagrams of a run and the steps that an editor drew. */
public enum DiagramCode implements FindingCode {
    RULE_EXCEPTION("The diagram breaks the rule '{rule}' here on purpose: {reason}", "rule", "reason"),
    DIFFERS_FROM_SHIPPED(
            "This diagram differs from the shipped one.[ Removed: '{removed:', '}'.][ Changed: '{changed:',"
                    + " '}'.][ Added: '{added:', '}'.][ Changed connections: '{rerouted:', '}'.]",
            "removed",
            "changed",
            "added",
            "rerouted"),
    SCRIPT_DIFFERS_FROM_SHIPPED("This script differs from the shipped one."),
    HOOK_NOT_DRAWN(
            "The inventory has a hook or check for {nodes}, and this runbook does not run it. It lacks a step with the command {command}.",
            "nodes",
            "command"),
    STARTS_LATER(
            "The run starts at {notBefore}, after fresh checks. Until then it holds no lock. It ends as missed unless it has begun by {missedAt}.",
            "notBefore",
            "missedAt"),
    TOO_MANY_STEPS(
            "With its phases the runbook has more than {maximum} steps, which is the maximum for a plan.", "maximum"),
    INVALID_NODES("{reason}", "reason"),
    INVALID_VALUE("{reason}", "reason"),
    INVALID_COMMAND("{reason}", "reason"),
    NOBODY_TO_ASK("All nodes that could answer this step are left out. Include at least one of them."),
    ALL_NODES_LEFT_OUT("All nodes of this step are left out, so it does nothing.");

    private final FindingTemplate template;

    DiagramCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "diagram";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }
}
