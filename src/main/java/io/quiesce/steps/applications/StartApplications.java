package io.quiesce.steps.applications;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.run.step.Step;
import io.quiesce.steps.applications.ApplicationChange.State;
import io.quiesce.steps.applications.ApplicationChange.Verb;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.StepFailureReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

@Described(
        name = "Start stopped applications",
        keywords = {"service"},
        version = 2,
        text = "Starts the applications that earlier runs on this cluster have stopped, on the nodes "
                + "where they ran, in reverse order. If several runs stopped the same one, the last "
                + "counts. It waits until each runs, and leaves alone what runs already.",
        parts = ChosenNodes.class,
        changes = NodeScope.SELECTED_BY_TASK,
        plan = true,
        sets = @Described.Sets(name = "hostsLeftOut", text = "true if some of the chosen nodes were skipped"),
        skipMeans = Absence.SKIPPED_AT_APPLICATION_START)
@Component
public final class StartApplications implements Step {

    private static final String SKIPPING = "The applications that are not started yet stay stopped on these nodes.";

    private final ApplicationRounds rounds;
    private final PresenceProbe presence;
    private final SecondCopyGuard guard;

    StartApplications(ApplicationRounds rounds, PresenceProbe presence, SecondCopyGuard guard) {
        this.rounds = rounds;
        this.presence = presence;
        this.guard = guard;
    }

    @Override
    public Outcome run(Run run) {
        String cluster = run.approvedPlan().cluster();
        List<Target> chosen = ChosenNodes.takingPartIn(RunPart.APPLICATION_START, run);
        run.memory().remove(NodeMemos.DRAINED, Target.names(chosen));
        List<Application> order = new ArrayList<>(RunScope.of(run).remainingApplications());
        Collections.reverse(order);
        for (Application application : order) {
            List<String> halted = StoppedApplications.nodesToStart(run, application.name());
            List<Target> ran = chosen.stream()
                    .filter(target -> application.mayRunOn(target.node()))
                    .filter(target -> halted.contains(target.node()))
                    .toList();
            Optional<Outcome> unfinished = start(run, application, ran);
            if (unfinished.isPresent()) {
                return unfinished.get();
            }
        }
        rounds.endWait(run);
        return silence(run, chosen)
                .map(Outcome::failed)
                .orElseGet(() -> Outcome.done(Map.of(
                        "hostsLeftOut", chosen.size() < ChosenNodes.select(run).size())));
    }

    /** This is the last step before a run says that its node is back, and no other has asked the node for a while. */
    private Optional<Failure> silence(Run run, List<Target> chosen) {
        if (!run.lock().settings().containsKey(NodeSelector.NODE)) {
            return Optional.empty();
        }
        Map<Target, String> silent = new TreeMap<>();
        presence.silentNodes(chosen, run.runner())
                .forEach((target, seen) -> silent.put(target, "it does not answer: " + seen.silence()));
        return silent.isEmpty()
                ? Optional.empty()
                : Optional.of(Failures.onNodes(StepFailureReason.NO_ANSWER, name(), silent, SKIPPING));
    }

    private Optional<Outcome> start(Run run, Application application, List<Target> targets) {
        ApplicationRounds.Round probed = rounds.probe(run, Verb.START, application, targets);
        if (!probed.nodesIn(State.DUE).isEmpty()) {
            run.requirePlanned(SharedSteps.START_APPLICATIONS);
        }
        ApplicationRounds.Round round = probed.withVetoes(target -> guard.veto(run, application, target.node()))
                .send();
        StoppedApplications.recordRunning(
                run,
                application.name(),
                round.nodesIn(State.DONE).stream().map(Target::node).toList());
        return round.outcome(name(), SKIPPING);
    }
}
