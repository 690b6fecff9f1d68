package io.quiesce.watch;

import java.time.Instant;
import java.util.List;

/**
 * The counts that were read from the database at one moment.
 *
 * @param runs the runs in progress
 * @param workingSteps steps that an engine works on
 * @param stuckSteps steps that continue only with a person's help
 * @param questions the questions that wait for a person
 * @param drains the remaining work of the drains in progress
 */
record Counts(
        Instant at, List<Runs> runs, long workingSteps, long stuckSteps, List<Questions> questions, List<Left> drains) {

    Counts {
        runs = List.copyOf(runs);
        questions = List.copyOf(questions);
        drains = List.copyOf(drains);
    }

    record Runs(String runbook, String cluster, long number) {}

    /**
     * The open questions that one group may answer.
     *
     * @param oldest when the oldest question was asked
     */
    record Questions(String group, long number, Instant oldest) {}

    /** @param unit such as "volumes" */
    record Left(String cluster, String unit, long number) {}
}
