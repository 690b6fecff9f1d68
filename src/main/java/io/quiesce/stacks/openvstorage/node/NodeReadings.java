package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Sorts the readings of several nodes into answers and failures. */
public final class NodeReadings {

    private NodeReadings() {}

    /** Returns empty if the node was not asked, or did not answer. */
    public static <T> Optional<T> answerOf(Target node, Map<Target, Reading<T>> readings) {
        Reading<T> reading = readings.get(node);
        return reading == null ? Optional.empty() : reading.asOptional();
    }

    /** Returns the answers, sorted by node. */
    public static <T> Map<Target, T> answers(Map<Target, Reading<T>> readings) {
        Map<Target, T> answers = new TreeMap<>();
        readings.forEach((node, reading) -> reading.asOptional().ifPresent(answer -> answers.put(node, answer)));
        return answers;
    }

    /** Returns the reason for each missing answer, sorted by node. */
    public static <T> Map<Target, String> failures(Map<Target, Reading<T>> readings) {
        Map<Target, String> reasons = new TreeMap<>();
        readings.forEach((node, reading) -> {
            if (reading instanceof NotRead<T> failed) {
                reasons.put(node, failed.why());
            }
        });
        return reasons;
    }

    /** Whether the command ran, but its output is unusable. Waiting may help with a silent node, but not with this. */
    public static boolean isUnreadable(Reading<?> reading) {
        return reading instanceof NotRead<?> failed && failed.result() instanceof Exited;
    }

    /** Returns those {@link #failures} that are {@linkplain #isUnreadable unreadable}. */
    public static <T> Map<Target, String> unreadable(Map<Target, Reading<T>> readings) {
        Map<Target, Reading<T>> unreadable = new TreeMap<>(readings);
        unreadable.values().removeIf(reading -> !isUnreadable(reading));
        return failures(unreadable);
    }
}
