package io.quiesce.openvstorage;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The problems that a health check found. Pure.
 *
 * @param problems the most severe first, without duplicates
 */
public record Diagnosis(List<Problem> problems) {

    public Diagnosis {
        problems = problems.stream().sorted().distinct().toList();
    }

    /** Judges each node by its role. A stopped daemon that only masters need is no problem on an extra node. */
    public static Diagnosis of(ClusterAnswers checkup) {
        return of(checkup, Set.of());
    }

    /**
     * Like {@link #of(Checkup)}, but turns earlier problems into notices, which are not repaired and fail no check.
     *
     * @param known the keys of the earlier problems, see {@link Survey#problemKeys}
     */
    public static Diagnosis of(ClusterAnswers checkup, Set<String> known) {

        return new Diagnosis(Stream.of(
                                NodeProblems.of(checkup),
                                ServiceProblems.of(checkup),
                                RabbitProblems.of(checkup),
                                QueueProblems.of(checkup),
                                ArakoonProblems.of(checkup),
                                VPoolProblems.of(checkup, known))
                        .flatMap(List::stream)
                        .toList())
                .excusing(known);
    }

    /** Excuses a problem if it is known, or all its services are. It still blocks the repair of dependent services. */
    Diagnosis excusing(Set<String> known) {
        return new Diagnosis(problems.stream()
                .map(problem -> known.contains(problem.key()) || known.containsAll(problem.keys())
                        ? problem.excused()
                        : problem)
                .toList());
    }

    /** Whether nothing but notices is left. */
    public boolean healthy() {
        return problems.stream().allMatch(problem -> problem.severity() == ProblemSeverity.NOTICE);
    }
}
