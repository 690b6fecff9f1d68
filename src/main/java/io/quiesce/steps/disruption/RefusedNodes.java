package io.quiesce.steps.disruption;

import io.quiesce.execution.api.StepContext;
import io.quiesce.steps.support.CommandProgress;
import io.quiesce.steps.support.FailedTry;
import io.quiesce.steps.support.RunValues;
import io.quiesce.transcript.Decisions;
import io.quiesce.transcript.decisions.Decision;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Remembers which nodes a run was refused, so that a person's skip keeps them in service to its end. Thread-safe. */
@Component
final class RefusedNodes {

    private static final String KEY = "may-stop/";

    private final RunValues values;
    private final Decisions decisions;

    RefusedNodes(RunValues values, Decisions decisions) {
        this.values = values;
        this.decisions = decisions;
    }

    void keep(StepContext context, List<String> going) {
        Instant now = context.now().truncatedTo(ChronoUnit.MILLIS);
        FailedTry refusal = new FailedTry(now, going, CommandProgress.from(now));
        going.forEach(node -> values.keepFailedTry(context.runId(), KEY + node, Optional.of(refusal)));
    }

    /** Whether the answer to the node's latest refusal was to skip it. */
    boolean wasSkipped(String runId, String node) {
        return values.failedTry(runId, KEY + node)
                .flatMap(refusal -> decisions.of(runId).stream()
                        .filter(refusal::isAnsweredBy)
                        .findFirst())
                .filter(decision -> decision.is(Decision.SKIP))
                .isPresent();
    }
}
