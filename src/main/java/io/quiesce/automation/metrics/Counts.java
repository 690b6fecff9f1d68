package io.quiesce.automation.metrics;

import java.time.Instant;
import java.util.List;

/**
 * The counts that were read from the database at one moment.
 *
 * @param runs the runs in progress
 * @param workingSteps steps that an engine works on
 * @param stuckSteps steps that continue only with a person's help
 * @param drains the remaining work of the drains in progress
 */
record Counts(
        Instant at,
        List<RunCount> runs,
        long workingSteps,
        long stuckSteps,
        List<QuestionCount> questions,
        List<DrainCount> drains) {

    Counts {
        runs = List.copyOf(runs);
        questions = List.copyOf(questions);
        drains = List.copyOf(drains);
    }
}
