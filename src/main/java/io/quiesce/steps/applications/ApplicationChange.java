package io.quiesce.steps.applications;

import static io.quiesce.steps.support.StepFailureReason.CONNECTION_LOST;
import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static io.quiesce.steps.support.StepFailureReason.NO_EFFECT;
import static io.quiesce.steps.support.StepFailureReason.TIMED_OUT;
import static io.quiesce.steps.support.StepFailureReason.UNEXPECTED_EXIT_CODE;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.run.execution.SentChange;
import io.quiesce.run.execution.SentChanges;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.Failures;
import java.time.Duration;
import java.util.Optional;

/**
 * Stops or starts one application during one attempt of a step, in any stack. The change is done on a node once its
 * command has ended and the inventory's {@code running} command confirms the effect. A step calls {@link #check} in
 * each round, and {@link #send} where the change is due. Thread-safe.
 *
 * @param defaultTimeout applies if the inventory gives the application no timeout
 */
public record ApplicationChange(
        Verb verb, Application application, Duration defaultTimeout, Run run, SentChanges changes) {

    /** What is done to the application. */
    public enum Verb {
        HALT("halt", "could not be stopped", "is still running"),
        START("start", "could not be started", "is not running");

        private final String noun;
        private final String refused;
        private final String withoutEffect;

        Verb(String noun, String refused, String withoutEffect) {
            this.noun = noun;
            this.refused = refused;
            this.withoutEffect = withoutEffect;
        }
    }

    /** The state of the stop or start on one node. */
    public enum State {
        /** The command must be sent, and no earlier attempt is still running it. */
        DUE,
        /** Its command or its effect is awaited, and the timeout has not passed. */
        PENDING,
        DONE,
        /** The node did not answer. That may be transient. */
        UNANSWERED,
        FAILED
    }

    /**
     * The state on one node.
     *
     * @param reason meaningful only if there is a problem
     * @param problem for the operator, without a full stop; empty unless the node is unanswered or failed
     */
    public record Progress(State state, FailureReason reason, String problem) {

        Progress(State state) {
            this(state, NO_EFFECT, "");
        }
    }

    /** Probes the state of the change on a node, without starting it. */
    public Progress check(Target target) {
        return judge(target, changes.pollLatestDelivered(run, target, command()));
    }

    /** Starts the change on a node where it is {@link State#DUE}. */
    public Progress send(Target target) {
        CommandResult result = changes.send(run, target, command());
        if (result instanceof NotStarted) {
            return new Progress(State.UNANSWERED, Failures.reasonOf(result), Reading.endingText(result));
        }
        return judge(target, Optional.of(new SentChange(result, true, Duration.ZERO)));
    }

    private Command command() {
        return verb == Verb.HALT ? Applications.halt(application) : Applications.start(application);
    }

    private Progress judge(Target target, Optional<SentChange> sent) {
        if (sent.isPresent() && sent.get().mayStillRun()) {
            return pending(sent.get(), TIMED_OUT, timeoutText(sent.get()));
        }
        Reading<Boolean> runs = new Applications(run.runner()).isRunning(target, application);
        if (runs instanceof Reading.NotRead<Boolean> unread) {
            return new Progress(State.UNANSWERED, NO_ANSWER, unread.why());
        }
        boolean hasEffect = runs.orElseThrow() == (verb == Verb.START);
        return sent.filter(change -> change.isOwn() || hasEffect)
                .map(change -> judgeEnded(change, hasEffect))
                .orElse(new Progress(hasEffect ? State.DONE : State.DUE));
    }

    /**
     * A failed stop is a failure even if the application is gone, because it may have lost data. A failed start counts
     * as done if the application runs.
     */
    private Progress judgeEnded(SentChange change, boolean hasEffect) {
        if (!(change.result() instanceof Exited exited)) {
            return new Progress(
                    State.FAILED,
                    CONNECTION_LOST,
                    "%s ended without an exit code, so its effect is unknown".formatted(label()));
        }
        if (hasEffect && (exited.ok() || verb == Verb.START)) {
            return new Progress(State.DONE);
        }
        return exited.ok()
                ? pending(
                        change,
                        NO_EFFECT,
                        "%s %s after its %s".formatted(application.name(), verb.withoutEffect, verb.noun))
                : new Progress(
                        State.FAILED,
                        UNEXPECTED_EXIT_CODE,
                        "%s %s: %s".formatted(application.name(), verb.refused, Reading.endingText(exited)));
    }

    String pendingText() {
        return "the %s of %s is not finished".formatted(verb.noun, application.name());
    }

    private Progress pending(SentChange change, FailureReason reason, String ifOverdue) {
        return change.waited().compareTo(timeout()) < 0
                ? new Progress(State.PENDING)
                : new Progress(State.FAILED, reason, ifOverdue);
    }

    private String timeoutText(SentChange change) {
        String silence =
                change.result() instanceof TimedOut ? "" : " (%s)".formatted(Reading.endingText(change.result()));
        return "%s has not finished within %s and may still be running%s; a retry waits for it again"
                .formatted(label(), Durations.text(timeout()), silence);
    }

    private String label() {
        return "the %s of %s".formatted(verb.noun, application.name());
    }

    private Duration timeout() {
        return application.timeout().orElse(defaultTimeout);
    }
}
