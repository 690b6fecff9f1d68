package io.quiesce.web.visitor;

import io.quiesce.core.facts.TimeFormat;
import io.quiesce.record.transcript.Transcript.PointOfNoReturn;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The sentences that tell a person why a request about runs cannot be met. */
public final class RunSentences {

    public static final String ABORT_NEEDS_REASON = "An abort needs a reason: {\"reason\": \"…\"}.";
    public static final String NEEDS_NODE = "Name the node or the batch: {\"node\": \"…\"}.";
    public static final String SKIP_NEEDS_REASON = "A skip needs a reason: {\"node\": \"…\", \"reason\": \"…\"}.";
    public static final String ENDED_ALREADY = "This run has ended already; there is nothing to abort.";
    public static final String BEING_ABORTED =
            "The run is being aborted: its remote work is stopped and what it created is removed.";
    public static final String ABORTED_ALREADY = "This run is being aborted already.";
    public static final String MOVES_ON = "The run moves on just now; ask for the abort again.";
    public static final String GIVING_BACK_NEEDS_REASON =
            "Giving a cluster back needs what you saw there: {\"reason\": \"…\"}.";
    public static final String NOTHING_TO_GIVE_BACK =
            "This run keeps no cluster as effect unknown; there is nothing to give back.";
    public static final String NOTHING_STUCK = "Nothing of this run is stuck; there is nothing to try again.";
    public static final String NOT_APPROVED = "Nobody has approved its shutdown in advance.";

    private static final String PAST_THE_POINT = "This run is past the point of no return: %s was asked to leave at %s;"
            + " from then on there is no way back, and the run goes on to its end.";

    private RunSentences() {}

    public static String cannotShutDown(List<String> known) {
        return "Quiesce cannot shut it down, expected one of %s.".formatted(String.join(", ", known));
    }

    public static String chooseClusters(List<String> known, List<String> chosen) {
        return "Choose one or more of these clusters: %s. You chose '%s'."
                .formatted(String.join(", ", known), String.join(", ", chosen));
    }

    public static String notSearchable(String name, Set<String> known) {
        return "'%s' is none of what runs can be searched by: %s."
                .formatted(name, String.join(", ", new TreeSet<>(known)));
    }

    public static String tooLong(String name, int length, String unit, int atMost) {
        return "'%s' has %d %s, at most %d are taken.".formatted(name, length, unit, atMost);
    }

    /**
     * @param passed the point of no return; empty if the run has recorded none
     * @param asks whether a task of the run waits for a person
     */
    public static String noWayBack(Optional<PointOfNoReturn> passed, boolean asks) {
        String reason = passed.map(point -> PAST_THE_POINT.formatted(point.node(), TimeFormat.text(point.since())))
                .orElse("The diagram of this run waits for no abort at this point. The run goes on to its end.");
        return reason + (asks ? " What its tasks ask can still be decided in Tasklist." : "");
    }
}
