package io.quiesce.runbooks.rules.model;

import io.quiesce.inventory.NodeSelector;
import java.util.Set;

/**
 * The start variables of a runbook; the optional ones have a default. A start refuses others, unless an editor added
 * them to the start form.
 */
public record RunbookStartVariables(Set<String> required, Set<String> optional) {
    public RunbookStartVariables {
        required = Set.copyOf(required);
        optional = Set.copyOf(optional);
    }

    /** Whether a run can be about one node, and not only about a whole cluster. */
    public boolean isForOneNode() {
        return takes(NodeSelector.NODE);
    }

    public boolean takes(String variable) {
        return required.contains(variable) || optional.contains(variable);
    }
}
