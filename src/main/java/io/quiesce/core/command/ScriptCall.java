package io.quiesce.core.command;

import java.util.Map;

/**
 * What must reach a node with a command whose first word names a script.
 *
 * @param environment the variables that the script gets, by name
 */
public record ScriptCall(Script script, Map<String, String> environment) {

    public ScriptCall {
        environment = Map.copyOf(environment);
    }

    /** Without the environment, which holds the facts of the inventory. */
    @Override
    public String toString() {
        return script.name();
    }
}
