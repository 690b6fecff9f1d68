package io.quiesce.steps.applications;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.inventory.Application;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.run.step.Step;
import io.quiesce.steps.applications.ApplicationChange.State;
import io.quiesce.steps.applications.ApplicationChange.Verb;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.steps.support.RunScope;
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
        sets = @Described.Sets(name = "hostsLeftOut", text = "true if some of the chosen nodes were skipped"),
        skipMeans = Absence.SKIPPED_AT_APPLICATION_STOP)
@Component
public final class HaltApplications implements Step {

    private static final String SKIPPING =
            "Applications that still run on these nodes, including later ones in the order, keep using the storage.";

    private static final Duration SLOW = Duration.ofSeconds(30);

    private final ApplicationRounds rounds;
    private final MayStop mayStop;
    private final IndependentShutdown independentShutdown;

    HaltApplications(ApplicationRounds rounds, MayStop mayStop, IndependentShutdown independentShutdown) {
        this.rounds = rounds;
        this.mayStop = mayStop;
        this.independentShutdown = independentShutdown;
    }

    @Override
    public Outcome run(Run run) {
        run.approvedPlan();
        List<Target> chosen = ChosenNodes.takingPartIn(RunPart.APPLICATION_STOP, run);
        for (Application application : RunScope.of(run).remainingApplications()) {
            Optional<Outcome> unfinished = halt(run, application, chosen);
            if (unfinished.isPresent() && isStuck(run, unfinished.get()) && independentShutdown.appliesTo(run)) {
                // the shutdown step stops the remaining applications, and keeps each host on until that is done
                run.note(
                        "%s has not stopped everywhere. Because of the power failure, each host is shut down once nothing runs there."
                                .formatted(application.name()));
                break;
            }
            if (unfinished.isPresent()) {
                return unfinished.get();
            }
        }
        rounds.endWait(run);
        run.memory().add(NodeMemos.DRAINED, Target.names(chosen));
        return Outcome.done(
                Map.of("hostsLeftOut", chosen.size() < ChosenNodes.select(run).size()));
    }

    private static boolean isStuck(Run run, Outcome outcome) {
        return outcome instanceof Outcome.Failed failed
                ? !failed.mayPass()
                : run.waited().compareTo(SLOW) >= 0;
    }

    private Optional<Outcome> halt(Run run, Application application, List<Target> chosen) {
        ApplicationRounds.Round round = rounds.probe(run, Verb.HALT, application, chosen);
        List<Target> due = round.nodesIn(State.DUE);
        if (!due.isEmpty()) {
            Optional<Outcome> refusal = mayStop.ask(run, name(), chosen);
            if (refusal.isPresent()) {
                return refusal;
            }
            run.requirePlanned(SharedSteps.HALT_APPLICATIONS);
            StoppedApplications.recordStop(run, application, due, round.nodesIn(State.DONE));
        }
        return round.send().outcome(name(), SKIPPING);
    }
}
