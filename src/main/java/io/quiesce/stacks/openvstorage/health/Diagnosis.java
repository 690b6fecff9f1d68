package io.quiesce.stacks.openvstorage.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The problems that a health check found, the most severe first and without duplicates. Pure. */
public record Diagnosis(List<Problem> problems) {

    public Diagnosis {
        problems = problems.stream().sorted().distinct().toList();
    }

    /**
     * Judges each node by its role. A stopped daemon that only masters need is no problem on an extra node. Problems
     * that existed before the run get the severity {@code NOTICE}, so they are not repaired and fail no check.
     *
     * @param known the keys of the earlier problems, see {@code PreflightReadings.problemKeys}
     */
    public static Diagnosis of(ClusterAnswers answers, Set<String> known) {
        return of(answers, known, Map.of());
    }

    /** @param diskNames the names of the volumes that no node names now, by their keys */
    static Diagnosis of(ClusterAnswers answers, Set<String> known, Map<String, String> diskNames) {
        List<Problem> problems = new ArrayList<>(NodeProblems.find(answers));
        problems.addAll(ServiceProblems.find(answers));
        problems.addAll(RabbitProblems.find(answers));
        problems.addAll(QueueProblems.find(answers));
        problems.addAll(ArakoonProblems.find(answers));
        problems.addAll(VPoolProblems.find(answers, known, diskNames));
        return new Diagnosis(problems).withKnownProblems(known);
    }

    /**
     * Lowers each problem to {@code NOTICE} if its key, or the key of each of its services, is in {@code known}. The
     * problem stays in the list, so the services that depend on its service are still not started.
     */
    public Diagnosis withKnownProblems(Set<String> known) {
        return new Diagnosis(problems.stream()
                .map(problem -> known.contains(problem.key()) || known.containsAll(problem.keys())
                        ? Problem.notice(problem.where(), problem.subject(), problem.state(), problem.expected())
                        : problem)
                .toList());
    }

    /** Whether no problem is more severe than {@code NOTICE}. */
    public boolean healthy() {
        return problems.stream().allMatch(problem -> problem.severity() == ProblemSeverity.NOTICE);
    }
}
