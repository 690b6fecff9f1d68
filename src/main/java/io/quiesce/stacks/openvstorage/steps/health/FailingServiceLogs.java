package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.health.NodeAnswers;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.health.ProblemSeverity;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.health.Logs;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The last lines that services in trouble wrote, for the person who has to decide about them. */
final class FailingServiceLogs {

    private static final int LINES = 5;

    private FailingServiceLogs() {}

    /** The failing services of one reachable node. */
    private record FailingServices(NodeFacts facts, List<String> services) {}

    /** Returns the log lines under a heading per node and service; empty if no reachable node has a failing service. */
    static String tail(Map<Target, NodeAnswers> nodes, List<Problem> problems, StepContext context) {
        Map<Target, FailingServices> troubles = new TreeMap<>();
        nodes.forEach((target, node) -> node.facts().ifPresent(facts -> {
            List<String> services = problems.stream()
                    .filter(problem -> problem.where().equals(target.node()))
                    .filter(problem -> problem.severity() == ProblemSeverity.FAULT)
                    .flatMap(problem -> problem.services().stream())
                    .distinct()
                    .toList();
            if (!services.isEmpty()) {
                troubles.put(target, new FailingServices(facts, services));
            }
        }));
        if (troubles.isEmpty()) {
            return "";
        }
        Logs logs = new Logs(context.runner());
        Map<Target, String> lines = context.fanOut()
                .runOnEach(
                        troubles.keySet(), target -> lines(logs, target, Objects.requireNonNull(troubles.get(target))));
        return String.join("", lines.values()).strip();
    }

    private static String lines(Logs logs, Target target, FailingServices trouble) {
        StringBuilder text = new StringBuilder();
        logs.lastLines(target, trouble.facts(), trouble.services(), LINES)
                .asOptional()
                .orElse(Map.of())
                .forEach((service, lines) -> text.append("%s %s\n%s\n\n".formatted(target.node(), service, lines)));
        return text.toString();
    }
}
