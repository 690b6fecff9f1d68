package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.stacks.openvstorage.health.Problem.fault;
import static io.quiesce.stacks.openvstorage.health.Problem.unknown;

import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.QueueSample;
import io.quiesce.stacks.openvstorage.node.Queues;
import io.quiesce.stacks.openvstorage.node.RabbitState.Answering;
import io.quiesce.stacks.openvstorage.node.Repair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the queues have consumers. One worker of each node must be connected, and the consumer of the volume
 * router must have created its queue. A framework queue that only grows is a sign of trouble, says
 * docs/troubleshooting.md of openvstorage/framework.
 */
public final class QueueProblems {

    private static final String WORKERS = "ovs-workers";
    private static final String CONSUMER = "ovs-volumerouter-consumer";

    /** Work comes in bursts, so a queue must grow for this long before its consumers are restarted. */
    public static final Duration GROWS_FOR = Duration.ofMinutes(1);

    private QueueProblems() {}

    static List<Problem> find(ClusterAnswers answers) {
        List<Problem> problems = new ArrayList<>(failedListings(answers));
        answers.queues().ifPresent(first -> {
            QueueSample latest = answers.later().orElse(first);
            problems.addAll(unconnectedWorkers(answers, latest));
            missingRouterQueue(answers, latest).ifPresent(problems::add);
            answers.later()
                    .ifPresent(later -> Queues.growing(first, later)
                            .forEach(queue -> problems.add(growingQueue(answers, queue, first, later))));
        });
        return problems;
    }

    /** Reports a failed queue listing only if the broker answers. {@link RabbitProblems} reports the other brokers. */
    private static List<Problem> failedListings(ClusterAnswers answers) {
        List<Problem> problems = new ArrayList<>();
        NodeReadings.failures(answers.byNode(NodeAnswers::queues)).forEach((target, why) -> {
            if (answers.rabbitState(target).filter(Answering.class::isInstance).isPresent()) {
                problems.add(unknown(target.node(), ProblemSubject.QUEUES, "not listed: " + why, "a list"));
            }
        });
        return problems;
    }

    private static List<Problem> unconnectedWorkers(ClusterAnswers answers, QueueSample sample) {
        List<Problem> problems = new ArrayList<>();
        for (Target target : nodesRunning(answers, WORKERS)) {
            boolean connected = sample.workers().stream().anyMatch(host -> answers.hasHostName(target, host));
            if (!connected) {
                String state = "not connected: there is no queue celery@" + target.node() + ".celery.pidbox";
                problems.add(
                        fault(target.node(), ProblemSubject.WORKER, state, "connected", Repair.restart(target, WORKERS))
                                .withMayPass(answers.hasUptimeBelow(target, ServiceProblems.BOOT)));
            }
        }
        return problems;
    }

    /** Returns the nodes on which the service runs. {@link ServiceProblems} already reports it where it is down. */
    private static List<Target> nodesRunning(ClusterAnswers answers, String service) {
        return answers.nodesWhere(
                facts -> facts.role().isPresent() && !facts.hasRole(OpenVStorage.BACKEND) && facts.runs(service));
    }

    private static Optional<Problem> missingRouterQueue(ClusterAnswers answers, QueueSample sample) {
        List<Target> consumers = nodesRunning(answers, CONSUMER);
        if (sample.has("volumerouter") || consumers.isEmpty()) {
            return Optional.empty();
        }
        boolean young = consumers.stream().allMatch(node -> answers.hasUptimeBelow(node, ServiceProblems.BOOT));
        ProblemSubject subject = new ProblemSubject(SubjectKind.QUEUE, "volumerouter");
        String state = "missing: no " + CONSUMER + " has ever connected";
        return Optional.of(fault(answers.cluster().name(), subject, state, "there")
                .withRepairs(restarts(consumers, CONSUMER))
                .withMayPass(young));
    }

    /** A node's own queue is repaired on that node. A shared queue is repaired on all nodes that consume it. */
    private static Problem growingQueue(ClusterAnswers answers, String queue, QueueSample first, QueueSample later) {
        String service = queue.equals("volumerouter") ? CONSUMER : WORKERS;
        List<Target> consumers = nodesRunning(answers, service);
        List<Target> owners = new ArrayList<>(consumers);
        owners.retainAll(answers.nodesWhere(facts ->
                facts.machineId().filter(id -> queue.equals("ovs_" + id)).isPresent()));
        String where =
                owners.isEmpty() ? answers.cluster().name() : owners.get(0).node();
        String state = "growing from %d to %d messages"
                .formatted(first.messages().get(queue), later.messages().get(queue));
        return fault(where, new ProblemSubject(SubjectKind.QUEUE, queue), state, "a shrinking queue")
                .withRepairs(restarts(owners.isEmpty() ? consumers : owners, service))
                .withMayPass(answers.apart().compareTo(GROWS_FOR) < 0);
    }

    private static List<Repair> restarts(List<Target> nodes, String service) {
        return nodes.stream().map(node -> Repair.restart(node, service)).toList();
    }
}
