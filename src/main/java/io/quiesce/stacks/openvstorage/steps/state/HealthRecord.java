package io.quiesce.stacks.openvstorage.steps.state;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.run.lock.Memo;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.node.QueueSample;
import io.quiesce.stacks.openvstorage.node.Queues;
import io.quiesce.stacks.openvstorage.node.Repair;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The progress of a health check.
 *
 * @param since the start of the wait for problems to clear: when the check began, or a person last restarted it
 * @param queues the sample against which the growth of queues is measured; empty before the first sample
 * @param queuesAt when that sample was taken
 * @param problems the problems that the last check found
 * @param tried the repairs since that start, one entry per attempt
 * @param probed the places, as {@code node/vpool}, where probe files may remain
 */
public record HealthRecord(
        Optional<Instant> since,
        Optional<QueueSample> queues,
        Optional<Instant> queuesAt,
        List<Problem> problems,
        List<Repair> tried,
        List<String> probed) {

    public static final HealthRecord EMPTY =
            new HealthRecord(Optional.empty(), Optional.empty(), Optional.empty(), List.of(), List.of(), List.of());

    public static final Memo<HealthRecord> MEMO = new Memo<>("health", new TypeReference<>() {}, EMPTY);

    public HealthRecord {
        problems = List.copyOf(problems);
        tried = List.copyOf(tried);
        probed = List.copyOf(probed);
    }

    public Map<Repair, Integer> tries() {
        Map<Repair, Integer> tries = new HashMap<>();
        tried.forEach(repair -> tries.merge(repair, 1, Integer::sum));
        return tries;
    }

    public HealthRecord begunAt(Instant moment) {
        return since.isPresent()
                ? this
                : new HealthRecord(Optional.of(moment), queues, queuesAt, problems, tried, probed);
    }

    /** Keeps the old sample while a queue grows, so that the check can tell how long the queue has been growing. */
    public HealthRecord withQueues(Optional<QueueSample> latest, Instant now) {
        boolean grows = queues.isPresent()
                && latest.isPresent()
                && !Queues.growing(queues.get(), latest.get()).isEmpty();
        return grows ? this : new HealthRecord(since, latest, latest.map(any -> now), problems, tried, probed);
    }

    public HealthRecord withProblems(List<Problem> found) {
        return new HealthRecord(since, queues, queuesAt, found, tried, probed);
    }

    public HealthRecord withTried(List<Repair> batch) {
        List<Repair> all = new ArrayList<>(tried);
        all.addAll(batch);
        return new HealthRecord(since, queues, queuesAt, problems, all, probed);
    }

    /** Adds places where probe files may remain. */
    public HealthRecord withMoreProbed(List<String> places) {
        return withProbed(
                Stream.concat(probed.stream(), places.stream()).distinct().toList());
    }

    /** Removes the {@code places} just probed from the record, except those in {@code left}, where files may remain. */
    public HealthRecord afterProbes(List<String> places, List<String> left) {
        return withProbed(probed.stream()
                .filter(place -> !places.contains(place) || left.contains(place))
                .toList());
    }

    public HealthRecord withProbed(List<String> places) {
        return new HealthRecord(since, queues, queuesAt, problems, tried, places);
    }

    /** Resets the waiting time, the queue sample and the repair attempts, after a person chose to try again. */
    public HealthRecord resetAt(Instant moment) {
        return new HealthRecord(Optional.of(moment), Optional.empty(), Optional.empty(), problems, List.of(), probed);
    }
}
