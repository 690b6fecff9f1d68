package io.quiesce.steps.applications;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Application;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.support.ApplicationCode;
import io.quiesce.steps.support.RunScope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The pre-flight check that tries each application's {@code running} line where a runbook will rely on it. */
public final class RunningApplications {

    private static final Set<String> STEPS = Set.of(SharedSteps.HALT_APPLICATIONS, SharedSteps.START_APPLICATIONS);

    private RunningApplications() {}

    /**
     * Returns the answering nodes on which the steps halt or start applications. The host check reports silent ones.
     */
    public static Set<String> nodes(List<DrawnAction> actions, RunScope scope, Collection<String> answering) {
        return actions.stream()
                .filter(action -> STEPS.contains(action.bean()))
                .flatMap(action -> scope.remainingNodes(action.inputs().getOrDefault("nodes", "")).stream())
                .filter(answering::contains)
                .collect(Collectors.toSet());
    }

    public static List<Finding> findings(Run run, RunScope scope, Collection<String> nodes) {
        Applications applications = new Applications(run.runner());
        List<Finding> findings = new ArrayList<>();
        for (Application application : scope.remainingApplications()) {
            List<Target> asked = scope.targets(
                    nodes.stream().filter(application::mayRunOn).sorted().toList());
            if (!asked.isEmpty()) {
                findings.addAll(findings(
                        application.name(),
                        run.nodes(asked).ask(target -> applications.isRunning(target, application))));
            }
        }
        return findings;
    }

    private static List<Finding> findings(String application, Map<Target, Reading<Boolean>> answers) {
        List<Finding> findings = new ArrayList<>();
        List<String> running = new ArrayList<>();
        List<String> idle = new ArrayList<>();
        answers.forEach((target, answer) -> {
            if (answer instanceof Reading.NotRead<Boolean> unread) {
                findings.add(unknown(application, target.node(), unread.result()));
            } else {
                (answer.orElseThrow() ? running : idle).add(target.node());
            }
        });
        if (!running.isEmpty()) {
            findings.add(Finding.informs(application, ApplicationCode.RUNS, application, running));
        } else if (!idle.isEmpty()) {
            ApplicationCode code = findings.isEmpty() ? ApplicationCode.RUNS_NOWHERE : ApplicationCode.NOT_SEEN_RUNNING;
            findings.add(Finding.informs(application, code, application, idle));
        }
        return findings;
    }

    private static Finding unknown(String application, String node, CommandResult result) {
        return Finding.needsConsent(node, ApplicationCode.STATE_UNKNOWN, application, Reading.endingText(result))
                .withKind("application-unknown-" + application);
    }
}
