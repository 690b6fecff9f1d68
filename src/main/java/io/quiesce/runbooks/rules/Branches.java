package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.WorkBudget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Computes the state after a scope whose parallel branches each reach their own end. */
final class Branches {

    private Branches() {}

    /**
     * Returns the paths on which all branches have ended. A fork with a branch that waits forever yields none.
     *
     * @param ends the paths at the non-terminating ends of branches
     * @param forks the branches of each fork, by its id
     */
    static List<Path> finishedPaths(List<Path> ends, Map<String, Set<ParallelBranch>> forks, WorkBudget budget) {
        Map<ParallelBranch, List<Path>> byBranch = new HashMap<>();
        ends.forEach(path -> path.branches()
                .forEach(branch -> byBranch.computeIfAbsent(branch, any -> new ArrayList<>())
                        .add(path)));
        return ends.stream()
                .filter(path -> path.branches().stream().noneMatch(ParallelBranch::isOfEvent))
                .flatMap(path -> withOthers(path, byBranch, forks, budget).stream())
                .toList();
    }

    /** Whether each pair of flows can be reached at the same time, on parallel branches of one run. */
    static boolean meet(Collection<List<Path>> flows) {
        return flows.stream()
                .allMatch(flow -> flows.stream()
                        .allMatch(other -> flow == other
                                || flow.stream().anyMatch(path -> other.stream().anyMatch(path::isBeside))));
    }

    private static Optional<Path> withOthers(
            Path path,
            Map<ParallelBranch, List<Path>> byBranch,
            Map<String, Set<ParallelBranch>> forks,
            WorkBudget budget) {
        Path all = path;
        for (ParallelBranch branch : path.branches()) {
            for (ParallelBranch other : forks.getOrDefault(branch.origin(), Set.of())) {
                List<Path> ends = byBranch.getOrDefault(other, List.of());
                if (ends.isEmpty()) {
                    return Optional.empty();
                }
                budget.spend(4L * path.size() * ends.size());
                all = other.equals(branch) ? all : all.joined(Path.common(ends));
            }
        }
        return Optional.of(all);
    }
}
