package io.quiesce.steps.applications;

import io.quiesce.command.Target;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.StepContext;
import io.quiesce.inventory.Application;
import io.quiesce.steps.applications.ApplicationChange.State;
import io.quiesce.steps.applications.ApplicationChange.Verb;
import io.quiesce.steps.applications.ApplicationRounds.Round;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.RunValues;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.springframework.stereotype.Component;

/**
 * Halts what runs again on nodes whose applications the run has halted. A package starts its service when it is
 * upgraded, and that would undo a halt that drains or flushes. Thread-safe.
 */
@Component
public final class HaltAgain {

    private final RunValues records;
    private final ApplicationRounds rounds;
    private final MayStop mayStop;

    HaltAgain(RunValues records, ApplicationRounds rounds, MayStop mayStop) {
        this.records = records;
        this.rounds = rounds;
        this.mayStop = mayStop;
    }

    /** Returns empty once no application runs on the nodes; otherwise the outcome of the step. */
    public Optional<Outcome> beforeReboot(StepContext context, String step, List<Target> going) {
        return halt(context, step, going, UnaryOperator.identity());
    }

    /** Like {@link #beforeReboot}, but passes over a silent node: an earlier try may have shut it down. */
    public Optional<Outcome> beforePowerOff(StepContext context, String step, List<Target> going) {
        return halt(context, step, going, round -> round.without(State.UNANSWERED));
    }

    private Optional<Outcome> halt(StepContext context, String step, List<Target> going, UnaryOperator<Round> judged) {
        List<String> drained = records.drained(context.runId());
        List<Target> targets =
                going.stream().filter(target -> drained.contains(target.node())).toList();
        for (Application application : RunScope.of(context).remainingApplications()) {
            Round round = judged.apply(rounds.probe(context, Verb.HALT, application, targets));
            List<Target> due = round.where(State.DUE);
            // the application serves again, so its halt is a disruption again
            Optional<Outcome> refusal = mayStop.ask(context, step, due.isEmpty() ? due : going);
            if (refusal.isPresent()) {
                return refusal;
            }
            due.forEach(target -> context.note(
                    "%s runs again on %s, and is halted again.".formatted(application.name(), target.node())));
            Optional<Outcome> unfinished = round.send()
                    .outcome(step, "These nodes stay on, and %s may still run there.".formatted(application.name()));
            if (unfinished.isPresent()) {
                return unfinished;
            }
        }
        return Optional.empty();
    }
}
