package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.stacks.openvstorage.health.Problem.fault;
import static io.quiesce.stacks.openvstorage.health.Problem.notice;
import static io.quiesce.stacks.openvstorage.health.Problem.unknown;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.node.Daemons;
import io.quiesce.stacks.openvstorage.node.ExpectedServices;
import io.quiesce.stacks.openvstorage.node.FrameworkConfiguration;
import io.quiesce.stacks.openvstorage.node.Layer;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.Repair;
import io.quiesce.stacks.openvstorage.node.ServiceStatus;
import io.quiesce.stacks.openvstorage.node.ServiceStatus.ServiceState;
import io.quiesce.stacks.openvstorage.node.ServiceUnit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Judges the services that are expected on each node. {@link RabbitProblems} judges RabbitMQ.
 */
public final class ServiceProblems {

    /** How long the services of a vPool may take to start after a boot. A volumedriver can need a few minutes. */
    static final Duration VPOOL_BOOT = Duration.ofMinutes(3);

    static final Duration BOOT = Duration.ofMinutes(1);

    private final ClusterAnswers answers;
    private final Target target;
    private final NodeBasics basics;

    private ServiceProblems(ClusterAnswers answers, Target target, NodeBasics basics) {
        this.answers = answers;
        this.target = target;
        this.basics = basics;
    }

    public static List<Problem> find(ClusterAnswers answers) {
        Set<String> backends = ExpectedServices.backends(answers.facts().values());
        FrameworkConfiguration frameworkConfiguration =
                FrameworkConfiguration.merge(answers.facts().values());
        List<Problem> problems = new ArrayList<>();
        for (Target target : OpenVStorage.targets(answers.cluster())) {
            NodeAnswers ofNode = answers.nodes().get(target);
            if (ofNode != null && ofNode.basics() instanceof Read<NodeBasics> basics) {
                problems.addAll(new ServiceProblems(answers, target, basics.value())
                        .problems(backends, frameworkConfiguration));
            }
        }
        return problems;
    }

    private List<Problem> problems(Set<String> backends, FrameworkConfiguration frameworkConfiguration) {
        List<String> expected =
                ExpectedServices.listFor(basics.facts(), answers.vpools(), backends, frameworkConfiguration);
        List<Problem> problems = new ArrayList<>();
        for (String name : expected) {
            (Daemons.NAMES.contains(name) ? problemOfDaemon(name) : problemOfUnit(name)).ifPresent(problems::add);
        }
        for (ServiceUnit service : basics.facts().services()) {
            if (!service.running() && !expected.contains(service.name())) {
                problems.add(notice(
                        target.node(),
                        ProblemSubject.service(service.name()),
                        service.state(),
                        "running if it is needed"));
            }
        }
        return problems;
    }

    /**
     * A service behind a watcher also gets a repair, which runs once the watcher is up. A restarted watcher leaves the
     * service down and never starts it again (issue 1709 of openvstorage/framework).
     */
    private Optional<Problem> problemOfUnit(String name) {
        ProblemSubject subject = ProblemSubject.service(name);
        Optional<ServiceUnit> installed = basics.facts().service(name);
        if (installed.isEmpty()) {
            return Optional.of(fault(target.node(), subject, "not installed", "running"));
        }
        ServiceUnit service = installed.get();
        if (service.running()) {
            return Optional.empty();
        }
        Problem problem = fault(target.node(), subject, service.state(), "running");
        if (service.waiting()) {
            return Optional.of(problem.withMayPass(true));
        }
        Optional<ServiceUnit> prerequisite = Layer.prerequisiteOf(name).flatMap(basics.facts()::service);
        boolean prerequisiteWaits =
                prerequisite.isPresent() && prerequisite.get().waiting();
        boolean boots = !service.state().equals("failed")
                && answers.hasUptimeBelow(target, Layer.of(name) == Layer.VPOOL ? VPOOL_BOOT : BOOT);
        return Optional.of(
                problem.withRepairs(List.of(Repair.start(target, name))).withMayPass(prerequisiteWaits || boots));
    }

    private Optional<Problem> problemOfDaemon(String name) {
        if (name.equals(NodeFacts.RABBITMQ_SERVICE)) {
            return Optional.empty();
        }
        ProblemSubject subject = ProblemSubject.service(name);
        Reading<ServiceStatus> reading = basics.daemons().get(name);
        if (reading == null) {
            return Optional.of(unknown(target.node(), subject, "not checked", "running"));
        }
        if (reading instanceof NotRead<ServiceStatus> failed) {
            return Optional.of(unknown(target.node(), subject, "not known: " + failed.why(), "running"));
        }
        return reading.asOptional().filter(status -> !status.running()).map(status -> stoppedDaemon(name, status));
    }

    private Problem stoppedDaemon(String name, ServiceStatus status) {
        ProblemSubject subject = ProblemSubject.service(name);
        if (status.state() == ServiceState.NOT_INSTALLED) {
            return fault(target.node(), subject, "not installed: " + status.statusLine(), "running");
        }
        return fault(target.node(), subject, description(status), "running", Repair.start(target, name))
                .withMayPass(status.state() == ServiceState.STARTING || status.state() == ServiceState.RESTARTS_LATER);
    }

    private static String description(ServiceStatus status) {
        return switch (status.state()) {
            case STARTING -> "starting: " + status.statusLine();
            case FAILED, RESTARTS_LATER -> "dead: " + status.statusLine();
            default -> "stopped: " + status.statusLine();
        };
    }
}
