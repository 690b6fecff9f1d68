package io.quiesce.stacks.openvstorage.health;

import io.quiesce.stacks.openvstorage.node.Layer;
import io.quiesce.stacks.openvstorage.node.Repair;
import io.quiesce.stacks.openvstorage.node.Repair.Verb;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses the next repairs: all those of the lowest layer, to run at the same time. Skips a service that was tried
 * twice, or whose {@linkplain Layer#prerequisiteOf prerequisite service} has a problem. Pure.
 *
 * <p>If RabbitMQ is down everywhere, it is thus started on all masters at once. That works no matter which broker
 * stopped last. A problem that only force would solve has no repair.
 */
public final class RepairOrder {

    /** How often one service on one node is started or restarted in a run. */
    public static final int TRIES = 2;

    private RepairOrder() {}

    /**
     * The caller's next action.
     *
     * @param batch the repairs to run: nodes in parallel, and on each node in this order. Empty if nothing is left to
     *     try, or if the caller must wait first.
     * @param worthWaiting whether a problem may still go away by itself; if so, check again before asking a person
     */
    public record NextRepairs(List<Repair> batch, boolean worthWaiting) {
        public NextRepairs {
            batch = List.copyOf(batch);
        }
    }

    /**
     * Returns the next batch.
     *
     * @param problems all current problems; a prerequisite service counts as running unless one of them is about it
     * @param tried how often each repair was tried in this run
     */
    public static NextRepairs next(List<Problem> problems, Map<Repair, Integer> tried) {
        List<Repair> open = problems.stream()
                .filter(problem -> !problem.mayPass())
                .flatMap(problem -> problem.repairs().stream())
                .distinct()
                .filter(repair -> tries(repair, tried) < TRIES)
                .filter(repair -> !isPrerequisiteDown(repair, problems))
                .filter(repair -> !mustWait(repair, problems))
                .sorted()
                .toList();
        List<Repair> batch = open.stream()
                .filter(repair -> repair.layer() == open.get(0).layer())
                .filter(repair -> repair.verb() == Verb.RESTART
                        || !open.contains(Repair.restart(repair.target(), repair.service())))
                .toList();
        return new NextRepairs(batch, problems.stream().anyMatch(Problem::mayPass));
    }

    /** A start and a restart of one service count together. */
    private static int tries(Repair repair, Map<Repair, Integer> tried) {
        return tried.getOrDefault(Repair.start(repair.target(), repair.service()), 0)
                + tried.getOrDefault(Repair.restart(repair.target(), repair.service()), 0);
    }

    /** Whether the service that this one needs has a problem too. That service must always be started first. */
    private static boolean isPrerequisiteDown(Repair repair, List<Problem> problems) {
        Optional<ProblemSubject> prerequisite =
                Layer.prerequisiteOf(repair.service()).map(name -> ProblemSubject.service(name));
        return problems.stream()
                .filter(problem -> problem.where().equals(repair.target().node()))
                .anyMatch(problem -> prerequisite.equals(Optional.of(problem.subject())));
    }

    /** Whether a problem in a lower layer, on the same node or cluster-wide, may soon go away by itself. */
    private static boolean mustWait(Repair repair, List<Problem> problems) {
        return problems.stream()
                .filter(Problem::mayPass)
                .filter(problem -> problem.where().equals(repair.target().node())
                        || problem.where().equals(repair.target().cluster()))
                .flatMap(problem -> problem.subject().layer().stream())
                .anyMatch(layer -> layer.compareTo(repair.layer()) < 0);
    }
}
