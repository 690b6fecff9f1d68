package io.quiesce.openvstorage;

import io.quiesce.openvstorage.Problem.Severity;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The problems that a health check found. Pure.
 *
 * @param problems the most severe first, without duplicates
 */
public record Health(List<Problem> problems) {

    public Health {
        problems = problems.stream().sorted().distinct().toList();
    }

    /** Judges each node by its role. A stopped daemon that only masters need is no problem on an extra node. */
    public static Health of(Checkup checkup) {
        return of(checkup, Set.of());
    }

    /**
     * Like {@link #of(Checkup)}, but turns earlier problems into notices, which are not repaired and fail no check.
     *
     * @param known the keys of the earlier problems, see {@link Survey#known}
     */
    public static Health of(Checkup checkup, Set<String> known) {

        return new Health(Stream.of(
                                NodeHealth.of(checkup),
                                ServiceHealth.of(checkup),
                                RabbitHealth.of(checkup),
                                QueueHealth.of(checkup),
                                ArakoonFaults.of(checkup),
                                VPoolHealth.of(checkup, known))
                        .flatMap(List::stream)
                        .toList())
                .excusing(known);
    }

    /** Excuses a problem if it is known, or all its services are. It still blocks the repair of dependent services. */
    Health excusing(Set<String> known) {
        return new Health(problems.stream()
                .map(problem -> known.contains(problem.key()) || known.containsAll(problem.keys())
                        ? problem.excused()
                        : problem)
                .toList());
    }

    /** Whether nothing but notices is left. */
    public boolean healthy() {
        return problems.stream().allMatch(problem -> problem.severity() == Severity.NOTICE);
    }
}
