package io.quiesce.steps.applications;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.run.step.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The result of asking some nodes whether they run an application.
 *
 * @param unknown the nodes that gave no answer, each with the reason
 */
public record ApplicationInstances(List<String> running, Map<Target, String> unknown) {

    /** The shell's exit code for a missing program. A node on which the application is not installed has no copy. */
    private static final int NOT_FOUND = 127;

    private static final int ASKED_FIRST = 3;

    public static ApplicationInstances probe(Run run, Application application, Predicate<String> nodes) {
        List<String> asked = candidates(run, application, nodes);
        List<String> running = new ArrayList<>();
        Map<Target, String> unknown = new TreeMap<>();
        Applications applications = new Applications(run.runner());
        run.nodesNamed(asked)
                .ifAny()
                .ask(target -> applications.isRunning(target, application))
                .forEach((target, answer) -> {
                    if (answer.asOptional().orElse(false)) {
                        running.add(target.node());
                    } else if (answer instanceof Reading.NotRead<Boolean> unread
                            && !(unread.result() instanceof Exited exited && exited.code() == NOT_FOUND)) {
                        unknown.put(target, Reading.endingText(unread.result()));
                    }
                });
        return new ApplicationInstances(running, unknown);
    }

    /**
     * Like {@link #probe}, but asks a few nodes first and stops if one runs the application. An application that runs
     * everywhere then costs only a few commands.
     */
    static ApplicationInstances probeUntilFound(Run run, Application application, Predicate<String> nodes) {
        List<String> few =
                candidates(run, application, nodes).stream().limit(ASKED_FIRST).toList();
        ApplicationInstances first = probe(run, application, few::contains);
        if (!first.running.isEmpty()) {
            return first;
        }
        ApplicationInstances rest = probe(run, application, nodes.and(node -> !few.contains(node)));
        Map<Target, String> unknown = new TreeMap<>(first.unknown);
        unknown.putAll(rest.unknown);
        return new ApplicationInstances(rest.running, unknown);
    }

    private static List<String> candidates(Run run, Application application, Predicate<String> nodes) {
        return run.cluster().nodeNames().stream()
                .filter(application::mayRunOn)
                .filter(nodes)
                .toList();
    }
}
