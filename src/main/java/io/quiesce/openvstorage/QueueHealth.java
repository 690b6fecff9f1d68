package io.quiesce.openvstorage;

import static io.quiesce.openvstorage.Problem.fault;
import static io.quiesce.openvstorage.Problem.unknown;

import io.quiesce.command.Reading;
import io.quiesce.command.Reading.NotRead;
import io.quiesce.command.Target;
import io.quiesce.openvstorage.NodeFacts.Service;
import io.quiesce.openvstorage.RabbitState.Answering;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the queues have consumers. One worker of each node must be connected, and the consumer of the volume
 * router must have created its queue. A framework queue that only grows is a sign of trouble, says
 * docs/troubleshooting.md of openvstorage/framework.
 */
final class QueueHealth {

    private static final String WORKERS = "ovs-workers";
    private static final String CONSUMER = "ovs-volumerouter-consumer";

    /** Work comes in bursts, so a queue must grow for this long before its consumers are restarted. */
    static final Duration GROWS_FOR = Duration.ofMinutes(1);

    private QueueHealth() {}

    static List<Problem> of(Checkup checkup) {
        List<Problem> problems = new ArrayList<>(notListed(checkup));
        checkup.queues().ifPresent(first -> {
            Queues.Sample latest = checkup.later().orElse(first);
            problems.addAll(workers(checkup, latest));
            consumer(checkup, latest).ifPresent(problems::add);
            checkup.later().ifPresent(later -> Queues.growing(first, later)
                    .forEach(queue -> problems.add(growing(checkup, queue, first, later))));
        });
        return problems;
    }

    /** Reports a failed queue listing only if the broker answers. {@link RabbitHealth} reports the other brokers. */
    private static List<Problem> notListed(Checkup checkup) {
        List<Problem> problems = new ArrayList<>();
        checkup.every(NodeCheck::queues).forEach((target, reading) -> {
            boolean answers = Optional.ofNullable(checkup.nodes().get(target))
                    .flatMap(NodeCheck::rabbit)
                    .flatMap(Reading::asOptional)
                    .filter(Answering.class::isInstance)
                    .isPresent();
            if (answers && reading instanceof NotRead<Queues.Sample> failed) {
                problems.add(unknown(target.node(), Subject.QUEUES, "not listed: " + failed.why(), "a list"));
            }
        });
        return problems;
    }

    private static List<Problem> workers(Checkup checkup, Queues.Sample sample) {
        List<Problem> problems = new ArrayList<>();
        for (Target target : running(checkup, WORKERS)) {
            boolean connected = sample.workers().stream().anyMatch(host -> checkup.isCalled(target, host));
            if (!connected) {
                problems.add(fault(
                                target.node(),
                                Subject.WORKER,
                                "not connected: there is no queue celery@" + target.node() + ".celery.pidbox",
                                "connected",
                                Repair.restart(target, WORKERS))
                        .passing(checkup.isYoung(target, ServiceHealth.BOOT)));
            }
        }
        return problems;
    }

    /** Returns the nodes on which the service runs. {@link ServiceHealth} already reports it where it is down. */
    private static List<Target> running(Checkup checkup, String service) {
        return checkup.facts().entrySet().stream()
                .filter(e -> e.getValue()
                        .role()
                        .filter(r -> !r.equals(OpenVStorage.BACKEND))
                        .isPresent())
                .filter(e ->
                        e.getValue().service(service).filter(Service::running).isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Optional<Problem> consumer(Checkup checkup, Queues.Sample sample) {
        List<Target> consumers = running(checkup, CONSUMER);
        if (sample.has("volumerouter") || consumers.isEmpty()) {
            return Optional.empty();
        }
        boolean young = consumers.stream().allMatch(t -> checkup.isYoung(t, ServiceHealth.BOOT));
        return Optional.of(fault(
                        checkup.cluster().name(),
                        new Subject(Subject.Kind.QUEUE, "volumerouter"),
                        "missing: no " + CONSUMER + " has ever connected",
                        "there")
                .with(consumers.stream().map(t -> Repair.restart(t, CONSUMER)).toList())
                .passing(young));
    }

    /** A node's own queue is repaired on that node. A shared queue is repaired on all nodes that consume it. */
    private static Problem growing(Checkup checkup, String queue, Queues.Sample first, Queues.Sample later) {
        String service = queue.equals("volumerouter") ? CONSUMER : WORKERS;
        List<Target> all = running(checkup, service);
        List<Target> own = all.stream()
                .filter(t -> checkup.facts(t)
                        .flatMap(NodeFacts::machineId)
                        .filter(id -> queue.equals("ovs_" + id))
                        .isPresent())
                .toList();
        Stream<Target> whose = own.isEmpty() ? all.stream() : own.stream();
        return fault(
                        own.isEmpty() ? checkup.cluster().name() : own.get(0).node(),
                        new Subject(Subject.Kind.QUEUE, queue),
                        "growing from %d to %d messages"
                                .formatted(
                                        first.messages().get(queue),
                                        later.messages().get(queue)),
                        "worked off")
                .with(whose.map(t -> Repair.restart(t, service)).toList())
                .passing(checkup.apart().compareTo(GROWS_FOR) < 0);
    }
}
