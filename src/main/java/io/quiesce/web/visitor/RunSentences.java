package io.quiesce.web.visitor;

import io.quiesce.core.facts.TimeFormat;
import io.quiesce.record.transcript.RunTranscript.PointOfNoReturn;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The sentences that tell a person why a request about runs cannot be met. */
public final class RunSentences {

    public static final String ABORT_NEEDS_REASON = "An abort needs a reason: {\"reason\": \"…\"}.";
    public static final String NEEDS_NODE = "Name the node or the batch: {\"node\": \"…\"}.";
    public static final String SKIP_NEEDS_REASON = "A skip needs a reason: {\"node\": \"…\", \"reason\": \"…\"}.";
    public static final String ENDED_ALREADY = "This run has already ended; there is nothing to abort.";
    public static final String BEING_ABORTED = "The run is being aborted: Quiesce stops its commands and cleans up.";
    public static final String ABORTED_ALREADY = "This run is already being aborted.";
    public static final String MOVES_ON = "The run is between two steps. Try the abort again.";
    public static final String GIVING_BACK_NEEDS_REASON =
            "Releasing a cluster lock needs a reason that says what you checked: {\"reason\": \"…\"}.";
    public static final String NOTHING_TO_GIVE_BACK =
            "This run has left no cluster locked; there is nothing to release.";
    public static final String NOTHING_STUCK = "No step of this run is stuck; there is nothing to retry.";
    public static final String NOT_APPROVED = "Nobody has approved its shutdown in advance.";

    private static final String PAST_THE_POINT =
            "This run is past the point of no return: %s was asked to leave at %s. It can no longer be aborted.";

    private RunSentences() {}

    public static String cannotShutDown(List<String> known) {
        return "Quiesce cannot shut it down, expected one of %s.".formatted(String.join(", ", known));
    }

    public static String chooseClusters(List<String> known, List<String> chosen) {
        return "Choose one or more of these clusters: %s. You chose '%s'."
                .formatted(String.join(", ", known), String.join(", ", chosen));
    }

    public static String notSearchable(String name, Set<String> known) {
        return "'%s' is not a search filter, expected one of %s."
                .formatted(name, String.join(", ", new TreeSet<>(known)));
    }

    public static String tooLong(String name, int length, String unit, int max) {
        return "'%s' has %d %s, expected at most %d.".formatted(name, length, unit, max);
    }

    /**
     * @param passed the point of no return; empty if the run has recorded none
     * @param asks whether a task of the run waits for a person
     */
    public static String noWayBack(Optional<PointOfNoReturn> passed, boolean asks) {
        String reason = passed.map(point -> PAST_THE_POINT.formatted(point.node(), TimeFormat.text(point.since())))
                .orElse("The runbook does not allow an abort at this point. The run continues.");
        return reason + (asks ? " You can still answer its questions." : "");
    }
}
