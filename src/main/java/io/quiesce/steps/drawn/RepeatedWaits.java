package io.quiesce.steps.drawn;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.transcript.Decision;
import io.quiesce.run.execution.SentSteps;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Polls the waits that follow a change in its diagram, after that change was sent again or has failed. Thread-safe. */
@Component
public final class RepeatedWaits {

    private static final String WAIT = "waits before the reboot";
    private static final String SKIPPING = "These nodes are not taken down. The run continues.";
    private static final Duration MIN_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    private final SampleCommand sampler;
    private final DeployedDiagram diagrams;
    private final SentSteps steps;
    private final FailedDrains failedDrains;

    RepeatedWaits(SampleCommand sampler, DeployedDiagram diagrams, SentSteps steps, FailedDrains failedDrains) {
        this.sampler = sampler;
        this.diagrams = diagrams;
        this.steps = steps;
        this.failedDrains = failedDrains;
    }

    /**
     * Polls until nothing is left, and fails at the run's drain limit.
     *
     * @param going the nodes that got the change again. A failure is about all of them, whichever node has answered
     */
    public Outcome await(Run run, DrawnAction change, List<String> going) {
        return await(
                run,
                DrawnDisruption.waitsAfter(change, diagrams.readForRun(run.id()).actions()),
                going);
    }

    /** Returns empty unless one of the {@link FailedDrains} stands in the way of these nodes' patch or reboot. */
    public Optional<Outcome> awaitFailedDrain(Run run, List<String> going) {
        if (going.isEmpty()) {
            return Optional.empty();
        }
        Optional<Outcome> outcome = failedDrains.find(run).map(wait -> await(run, List.of(wait), going));
        if (outcome.filter(Outcome.Done.class::isInstance).isPresent()) {
            failedDrains.close(run);
            return Optional.empty();
        }
        return outcome;
    }

    private Outcome await(Run run, List<DrawnAction> drawn, List<String> going) {
        List<String> passedOver = new ArrayList<>(RunScope.of(run).selectedNodes(run.input("nodes")));
        passedOver.removeAll(going);
        Outcome outcome = drawn.stream()
                .filter(wait -> !wasOverridden(run, wait))
                .map(wait -> poll(run, wait, passedOver))
                .filter(polled -> !(polled instanceof Outcome.Done))
                .findFirst()
                .orElseGet(Outcome::done);
        if (!(outcome instanceof Outcome.Again)) {
            Waits.end(run, WAIT);
        }
        return outcome instanceof Outcome.Failed failed
                ? new Outcome.Failed(
                        failed.failure().onNodes(going).withSkipMeaning(SKIPPING), failed.mayPass(), failed.learned())
                : outcome;
    }

    /** Whether two people have decided to continue past this wait. That covers its repetitions too. */
    private boolean wasOverridden(Run run, DrawnAction wait) {
        List<String> calls = wait.path().subList(0, wait.path().size() - 1);
        return run.decisions().all().stream()
                .filter(decision -> decision.isConfirmed(Decision.PROCEED) || decision.isConfirmed(Decision.SKIP))
                .anyMatch(decision ->
                        steps.callsToTask(run.id(), decision.taskId()).equals(calls));
    }

    private Outcome poll(Run run, DrawnAction wait, List<String> passedOver) {
        try {
            return sampler.sample(
                    run.with(wait.inputs()),
                    passedOver,
                    (unit, left, rows, sentence, isHopeless) -> left == 0
                            ? Outcome.done()
                            : unfinished(
                                    run,
                                    wait,
                                    sentence.isEmpty()
                                            ? "Left: %d %s.".formatted(left, Naming.unit(left, unit))
                                            : sentence,
                                    isHopeless));
        } catch (StepRefusedException refused) {
            return Outcome.failed(refused.failure());
        }
    }

    private Outcome unfinished(Run run, DrawnAction wait, String sentence, boolean isHopeless) {
        if (isHopeless) {
            return Outcome.failed(Failure.of(StepFailureReason.DRAIN_FAILED, wait.name(), sentence));
        }
        Duration limit = Waits.limit(run);
        if (run.waited().compareTo(limit) >= 0) {
            return Outcome.failed(Failure.of(
                    StepFailureReason.TIMED_OUT,
                    wait.name(),
                    "The wait for the drain has not ended within %s. %s".formatted(Durations.text(limit), sentence)));
        }
        Waits.show(run, WAIT, List.of(sentence.replaceFirst("\\.$", "")));
        return Outcome.again(Pauses.after(run.waited(), MIN_PAUSE, MAX_PAUSE));
    }
}
