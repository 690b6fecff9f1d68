package io.quiesce.steps;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The progress of a command since the run reached its task. Immutable.
 *
 * @param since when the current turn began
 * @param begun nodes of this turn on which an act may have begun
 * @param done nodes that had their turn
 * @param answers the answers of the nodes where the command ended as expected
 */
record CommandProgress(Instant since, List<String> begun, List<String> done, Map<String, List<String>> answers) {

    CommandProgress {
        begun = List.copyOf(begun);
        done = List.copyOf(done);
        answers = Map.copyOf(answers);
    }

    static CommandProgress from(Instant since) {
        return new CommandProgress(since, List.of(), List.of(), Map.of());
    }

    CommandProgress sentTo(List<String> more) {
        return new CommandProgress(
                since, Stream.concat(begun.stream(), more.stream()).toList(), done, answers);
    }

    /** Ends the turn of these nodes and starts the next. Other nodes stay in {@link #begun}. */
    CommandProgress ended(Instant now, Collection<String> nodes, Map<String, List<String>> more) {
        List<String> stillBegun = new ArrayList<>(begun);
        stillBegun.removeAll(nodes);
        List<String> allDone = Stream.concat(done.stream(), nodes.stream()).toList();
        Map<String, List<String>> allAnswers = new HashMap<>(answers);
        allAnswers.putAll(more);
        return new CommandProgress(now, stillBegun, allDone, allAnswers);
    }
}
