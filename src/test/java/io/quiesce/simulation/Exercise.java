package io.quiesce.simulation;

import java.util.Map;

/**
 * A run that the search disturbs.
 *
 * @param name unique within its model, and made of letters and hyphens
 * @param values the start variables other than cluster and reason
 * @param arrange what is done to the hosts before the start
 */
record Exercise(String name, String runbook, Map<String, Object> values, Runnable arrange) {

    /** In an exercise of this name, the inventory has hooks. */
    static final String HOOKS = "hooks";

    Exercise(String name, String runbook, Map<String, Object> values) {
        this(name, runbook, values, () -> {});
    }

    boolean isSeries() {
        return runbook.matches(".*-rolling-.*|site-.*");
    }
}
