package io.quiesce.stacks.openvstorage.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The problems that a health check found, the most severe first and without duplicates. Pure. */
public record Diagnosis(List<Problem> problems) {

    public Diagnosis {
        problems = problems.stream().sorted().distinct().toList();
    }

    /**
     * Judges each node by its role. A stopped daemon that only masters need is no problem on an extra node.
     * Earlier problems become notices, which are not repaired and fail no check.
     *
     * @param known the keys of the earlier problems, see {@code Survey.problemKeys}
     */
    public static Diagnosis of(ClusterAnswers answers, Set<String> known) {
        List<Problem> problems = new ArrayList<>(NodeProblems.of(answers));
        problems.addAll(ServiceProblems.of(answers));
        problems.addAll(RabbitProblems.of(answers));
        problems.addAll(QueueProblems.of(answers));
        problems.addAll(ArakoonProblems.of(answers));
        problems.addAll(VPoolProblems.of(answers, known));
        return new Diagnosis(problems).excusing(known);
    }

    /** Makes a notice of a problem that is known, or whose services all are. Dependent services still get no repair. */
    public Diagnosis excusing(Set<String> known) {
        return new Diagnosis(problems.stream()
                .map(problem -> known.contains(problem.key()) || known.containsAll(problem.keys())
                        ? Problem.notice(problem.where(), problem.subject(), problem.state(), problem.expected())
                        : problem)
                .toList());
    }

    /** Whether nothing but notices is left. */
    public boolean healthy() {
        return problems.stream().allMatch(problem -> problem.severity() == ProblemSeverity.NOTICE);
    }
}
