package io.quiesce.steps.applications;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.inventory.Application;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.applications.ApplicationChange.State;
import io.quiesce.steps.applications.ApplicationChange.Verb;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.RunPart;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.RunValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

@Described(
        name = "Stop running applications",
        keywords = {"stop", "service"},
        version = 2,
        text = "Stops the applications of the inventory in their order, on each chosen node where "
                + "they run. It waits until each is gone, up to the inventory's timeout. It records "
                + "which ran where, so that just these are started again.",
        parts = ChosenNodes.class,
        changes = NodeScope.SELECTED_BY_TASK,
        plan = true,
        sets = @Described.Sets(name = "hostsLeftOut", text = "true if some of the chosen nodes were skipped"))
@Component
public final class HaltApplications implements Step {

    private static final String SKIPPING =
            "Applications that still run on these nodes, including later ones in the order, keep using the storage.";

    private static final Duration SLOW = Duration.ofSeconds(30);

    private final PlanCheck plans;
    private final ChosenNodes nodes;
    private final RunValues records;
    private final StoppedApplications stopped;
    private final ApplicationRounds rounds;
    private final MayStop mayStop;
    private final IndependentShutdown independentShutdown;

    HaltApplications(
            PlanCheck plans,
            ChosenNodes nodes,
            RunValues records,
            StoppedApplications stopped,
            ApplicationRounds rounds,
            MayStop mayStop,
            IndependentShutdown independentShutdown) {
        this.records = records;
        this.plans = plans;
        this.nodes = nodes;
        this.stopped = stopped;
        this.rounds = rounds;
        this.mayStop = mayStop;
        this.independentShutdown = independentShutdown;
    }

    @Override
    public Outcome run(StepContext context) {
        plans.requireApproved(context.runId());
        List<Target> chosen = nodes.takingPartIn(RunPart.APPLICATION_STOP, context);
        for (Application application : RunScope.of(context).remainingApplications()) {
            Optional<Outcome> unfinished = halt(context, application, chosen);
            if (unfinished.isPresent()
                    && isStuck(context, unfinished.get())
                    && independentShutdown.appliesTo(context)) {
                // the shutdown step stops the remaining applications, and keeps each host on until that is done
                context.note(
                        "%s has not stopped everywhere. Because of the power failure, each host is shut down once nothing runs there."
                                .formatted(application.name()));
                break;
            }
            if (unfinished.isPresent()) {
                return unfinished.get();
            }
        }
        rounds.endWait(context);
        records.setDrained(context.runId(), chosen, true);
        return Outcome.done(
                Map.of("hostsLeftOut", chosen.size() < nodes.select(context).size()));
    }

    private static boolean isStuck(StepContext context, Outcome outcome) {
        return outcome instanceof Outcome.Failed failed
                ? !failed.mayPass()
                : context.waited().compareTo(SLOW) >= 0;
    }

    private Optional<Outcome> halt(StepContext context, Application application, List<Target> chosen) {
        ApplicationRounds.Round round = rounds.probe(context, Verb.HALT, application, chosen);
        List<Target> due = round.nodesIn(State.DUE);
        if (!due.isEmpty()) {
            Optional<Outcome> refusal = mayStop.ask(context, name(), chosen);
            if (refusal.isPresent()) {
                return refusal;
            }
            plans.requirePlanned(context, SharedSteps.HALT_APPLICATIONS);
            stopped.recordStop(context, application, due, round.nodesIn(State.DONE));
        }
        return round.send().outcome(name(), SKIPPING);
    }
}
