package io.quiesce.steps;

import io.quiesce.command.FanOut;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.hosts.Applications;
import io.quiesce.hosts.Asked;
import io.quiesce.inventory.Application;
import io.quiesce.steps.DrawnRecord.Halted;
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
        text =
                "The step starts the applications that earlier runs on this cluster have halted, on the nodes where they ran, "
                        + "and in the opposite order. Where several runs have halted the same one, the last of them counts. The "
                        + "step leaves alone what runs already. It starts nothing that did not run before.",
        parts = ChosenNodes.class,
        destructive = true,
        plan = true)
@Component
final class StartApplications implements Step {

    static final String STEP = "Start applications";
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
        List<Target> chosen = nodes.of(assignment);
        if (chosen.isEmpty()) {
            return Outcome.done();
        }
        plans.require(assignment, "startApplications");
        List<Halted> halted = records.stillHalted(cluster).last();
        Applications applications = new Applications(assignment.runner());
        List<Application> order = new ArrayList<>(nodes.applications(assignment.rootId()));
        Collections.reverse(order);
        for (Application application : order) {
            List<Target> ran = chosen.stream()
                    .filter(target -> halted.contains(new Halted(target.node(), application.name())))
                    .toList();
            Map<Target, String> why = new TreeMap<>();
            if (!ran.isEmpty()) {
                fanOut.over(ran, target -> started(applications, target, application))
                        .forEach((target, text) -> text.ifPresent(problem -> why.put(target, problem)));
            }
            if (!why.isEmpty()) {
                return Outcome.disturbed(Failures.onNodes(STEP, why, SKIPPING));
            }
            records.started(
                    assignment.rootId(),
                    ran.stream()
                            .map(target -> new Halted(target.node(), application.name()))
                            .toList());
        }
        return Outcome.done();
    }

    /** Starts the application if needed. Returns the problem, or empty once the application runs. */
    private static Optional<String> started(Applications applications, Target target, Application application) {
        Reading<Boolean> before = applications.runs(target, application);
        if (before instanceof Reading.NotRead<Boolean> || before.asOptional().orElse(false)) {
            // never start an application that may be running already
            return notRunning(before, application);
        }
        Reading<Asked> asked = applications.start(target, application);
        return notRunning(applications.runs(target, application), application).map(text -> asked.asOptional()
                .filter(answer -> !answer.accepted())
                .map(answer -> "%s could not be started: %s".formatted(application.name(), answer.said()))
                .orElse(text));
    }

    private static Optional<String> notRunning(Reading<Boolean> runs, Application application) {
        if (runs instanceof Reading.NotRead<Boolean> silent) {
            return Optional.of(silent.why());
        }
        return runs.asOptional().orElse(false)
                ? Optional.empty()
                : Optional.of(application.name() + " does not run after its start");
    }
}
