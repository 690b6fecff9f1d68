package io.quiesce.steps.support;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The progress of a command since the run reached its task. A retry continues the progress of the try that failed.
 * Immutable.
 *
 * @param since when the current turn began
 * @param begun nodes of this turn on which a change may have begun
 * @param exited nodes of this turn on which a change has ended as expected, with their answers
 * @param done nodes that had their turn
 * @param answers the answers of the nodes that had their turn, where the command ended as expected
 * @param isRetry whether this try continues one that failed
 * @param onlyAwaited nodes that must not get the command again, because a person chose to wait
 */
public record CommandProgress(
        Instant since,
        List<String> begun,
        Map<String, List<String>> exited,
        List<String> done,
        Map<String, List<String>> answers,
        boolean isRetry,
        List<String> onlyAwaited) {

    /** Older records have neither {@code exited} nor {@code onlyAwaited}. */
    public CommandProgress {
        begun = List.copyOf(begun);
        exited = exited == null ? Map.of() : Map.copyOf(exited);
        done = List.copyOf(done);
        answers = Map.copyOf(answers);
        onlyAwaited = onlyAwaited == null ? List.of() : List.copyOf(onlyAwaited);
    }

    public static CommandProgress from(Instant since) {
        return new CommandProgress(since, List.of(), Map.of(), List.of(), Map.of(), false, List.of());
    }

    /** The start of the next try. It runs the command anew on the nodes in {@code again}. */
    public CommandProgress retried(Instant now, Collection<String> again, List<String> awaited) {
        return new CommandProgress(now, List.of(), exitedWithout(again), done, answers, true, awaited);
    }

    public CommandProgress withBegun(List<String> nodes) {
        return new CommandProgress(since, nodes, exited, done, answers, isRetry, onlyAwaited);
    }

    public CommandProgress withExited(Map<String, List<String>> more) {
        return new CommandProgress(since, begun, merged(exited, more), done, answers, isRetry, onlyAwaited);
    }

    /** Ends the turn of these nodes and starts the next. Other nodes stay in {@link #begun}. */
    public CommandProgress ended(Instant now, Collection<String> nodes, Map<String, List<String>> more) {
        List<String> stillBegun = new ArrayList<>(begun);
        stillBegun.removeAll(nodes);
        List<String> allDone = Stream.concat(done.stream(), nodes.stream()).toList();
        return new CommandProgress(
                now, stillBegun, exitedWithout(nodes), allDone, merged(answers, more), isRetry, onlyAwaited);
    }

    private Map<String, List<String>> exitedWithout(Collection<String> nodes) {
        Map<String, List<String>> others = new HashMap<>(exited);
        nodes.forEach(others::remove);
        return others;
    }

    private static Map<String, List<String>> merged(Map<String, List<String>> one, Map<String, List<String>> other) {
        Map<String, List<String>> all = new HashMap<>(one);
        all.putAll(other);
        return all;
    }
}
