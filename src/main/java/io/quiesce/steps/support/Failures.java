package io.quiesce.steps.support;

import static io.quiesce.steps.support.StepFailureReason.CONNECTION_LOST;
import static io.quiesce.steps.support.StepFailureReason.NODE_BUSY;
import static io.quiesce.steps.support.StepFailureReason.NOT_SENT;
import static io.quiesce.steps.support.StepFailureReason.TIMED_OUT;
import static io.quiesce.steps.support.StepFailureReason.UNEXPECTED_EXIT_CODE;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds the {@link Failure} of a step from one reason per node. */
public final class Failures {

    private Failures() {}

    /** Some nodes did not answer, or did not do what they were asked. */
    public static Failure onNodes(FailureReason reason, String step, Map<Target, String> why, String whatSkipMeans) {
        List<String> nodes = why.keySet().stream().map(Target::node).sorted().toList();
        String text = why.entrySet().stream()
                .map(entry -> entry.getKey().node() + ": " + entry.getValue() + ".")
                .collect(Collectors.joining(" "));
        return Failure.of(reason, step, text).onNodes(nodes).withSkipMeaning(whatSkipMeans);
    }

    /** Returns the reason of a command that did not end as expected. */
    public static FailureReason reasonOf(CommandResult result) {
        if (result instanceof CommandResult.Exited) {
            return UNEXPECTED_EXIT_CODE;
        }
        if (result instanceof CommandResult.NotStarted refused) {
            return refused.reason() == CommandResult.NotStarted.Reason.BUSY ? NODE_BUSY : NOT_SENT;
        }
        return result instanceof CommandResult.TimedOut ? TIMED_OUT : CONNECTION_LOST;
    }
}
