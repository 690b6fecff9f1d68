package io.quiesce.web.history;

import java.util.Optional;

/**
 * What a runbook does, as the label of a button. It comes from the process properties {@code action} and {@code
 * nodeAction}.
 *
 * @param onCluster such as <code>Restart {{cluster}}</code>
 * @param onNode such as <code>Start {{node}}</code>
 */
public record RunbookAction(Optional<String> onCluster, Optional<String> onNode) {

    public static final RunbookAction NONE = new RunbookAction(Optional.empty(), Optional.empty());

    /**
     * Returns a label such as {@code Start ce-1}; empty if the diagram gives none.
     *
     * @param node empty for the whole cluster
     */
    public Optional<String> label(String cluster, String node) {
        return (node.isEmpty() ? onCluster : onNode)
                .map(text -> text.replace("{{cluster}}", cluster).replace("{{node}}", node));
    }
}
