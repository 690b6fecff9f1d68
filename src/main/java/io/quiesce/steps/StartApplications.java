package io.quiesce.steps;

import io.quiesce.command.FanOut;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.hosts.ActReceipt;
import io.quiesce.hosts.Applications;
import io.quiesce.inventory.Application;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

@Described(
        name = "Start applications",
        text = "The step starts the applications that earlier runs on this cluster have halted, on the nodes where"
                + " they ran, and in the opposite order. Where several runs have halted the same one, the last of "
                + "them counts. The step leaves alone what runs already. It starts nothing that did not run before.",
        parts = ChosenNodes.class,
        destructive = true,
        plan = true)
@Component
final class StartApplications implements Step {

    static final String BEAN = "startApplications";
    private static final String SKIPPING = "These applications stay halted.";

    private final AnyPlan plans;
    private final ChosenNodes nodes;
    private final RunValues records;
    private final FanOut fanOut;

    StartApplications(AnyPlan plans, ChosenNodes nodes, RunValues records, FanOut fanOut) {
        this.plans = plans;
        this.nodes = nodes;
        this.records = records;
        this.fanOut = fanOut;
    }

    @Override
    public Outcome run(Assignment assignment) {
        String cluster = plans.of(assignment.rootId()).cluster();
        RunScope scope = nodes.scope(assignment.rootId());
        List<Target> chosen = nodes.of(assignment, scope);
        if (chosen.isEmpty()) {
            return Outcome.done();
        }
        plans.require(assignment, BEAN);
        List<HaltedApplication> halted = records.stillHalted(cluster).last();
        Applications applications = new Applications(assignment.runner());
        List<Application> order = new ArrayList<>(scope.remainingApplications());
        Collections.reverse(order);
        for (Application application : order) {
            List<Target> ran = chosen.stream()
                    .filter(target -> halted.contains(new HaltedApplication(target.node(), application.name())))
                    .toList();
            Map<Target, String> why = startOn(ran, applications, application);
            if (!why.isEmpty()) {
                return Outcome.disturbed(Failures.onNodes(name(), why, SKIPPING));
            }
            records.started(assignment.rootId(), placements(application, ran));
        }
        return Outcome.done();
    }

    /** Returns the problem of each node where the application does not run afterwards. */
    private Map<Target, String> startOn(List<Target> targets, Applications applications, Application application) {
        Map<Target, String> problems = new TreeMap<>();
        if (!targets.isEmpty()) {
            fanOut.over(targets, target -> start(applications, target, application))
                    .forEach((target, problem) -> problem.ifPresent(text -> problems.put(target, text)));
        }
        return problems;
    }

    /** Starts the application if needed. Returns the problem, or empty once the application runs. */
    private static Optional<String> start(Applications applications, Target target, Application application) {
        Reading<Boolean> before = applications.runs(target, application);
        if (before instanceof Reading.NotRead<Boolean> || before.asOptional().orElse(false)) {
            // never start an application that may be running already
            return notRunning(before, application);
        }
        ActReceipt receipt =
                applications.start(target, application).asOptional().orElse(null);
        Optional<String> problem = notRunning(applications.runs(target, application), application);
        if (problem.isPresent() && receipt != null && !receipt.accepted()) {
            return Optional.of(application.name() + " could not be started: " + receipt.lastLine());
        }
        return problem;
    }

    private static Optional<String> notRunning(Reading<Boolean> runs, Application application) {
        if (runs instanceof Reading.NotRead<Boolean> silent) {
            return Optional.of(silent.why());
        }
        return runs.asOptional().orElse(false)
                ? Optional.empty()
                : Optional.of(application.name() + " does not run after its start");
    }

    private static List<HaltedApplication> placements(Application application, List<Target> targets) {
        return targets.stream()
                .map(target -> new HaltedApplication(target.node(), application.name()))
                .toList();
    }
}
