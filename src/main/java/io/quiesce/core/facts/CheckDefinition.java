package io.quiesce.core.facts;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The definition of a check, as the diagram gives it. Stored with its results, so that an old plan can repeat it.
 *
 * @param nodes the node selector
 * @param asksEvery whether each node gives a result of its own; otherwise the first that answers speaks for the cluster
 * @param command the line with its placeholders; empty if there is nothing to repeat, as for a Java step
 * @param within the timeout of the command
 * @param unknownWarns whether an unknown result only warns; otherwise it blocks
 * @param worst the most severe effect that a result can have
 */
public record CheckDefinition(
        String nodes, boolean asksEvery, String command, Duration within, boolean unknownWarns, FindingSeverity worst) {

    public static final CheckDefinition WITHOUT_COMMAND =
            new CheckDefinition("", false, "", Duration.ZERO, false, FindingSeverity.BLOCKS);

    /** Returns the effect of a status on the run; empty for OK. */
    public Optional<FindingSeverity> severityOf(CheckStatus status) {
        if (status == CheckStatus.OK) {
            return Optional.empty();
        }
        boolean warns = status == CheckStatus.WARNING || (status == CheckStatus.UNKNOWN && unknownWarns);
        FindingSeverity own = warns ? FindingSeverity.NEEDS_CONSENT : FindingSeverity.BLOCKS;
        return Optional.of(Collections.max(List.of(own, worst)));
    }
}
