package io.quiesce.runbooks.deploy;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * A run, or a phase of one, whose history was deleted.
 *
 * @param processKey the id of its runbook or phase
 * @param businessKey its cluster, and its node if it had one
 * @param deletedBy empty if no person did it
 */
public record DeletedInstance(
        String instanceId,
        String runId,
        String processKey,
        String businessKey,
        String startedBy,
        String deletedBy,
        Instant deletedAt) {

    public boolean isRun() {
        return instanceId.equals(runId);
    }

    public String sentence() {
        String what = isRun()
                ? "run %s (%s on %s, started by %s)".formatted(runId, processKey, businessKey, orProgram(startedBy))
                : "phase " + processKey;
        return "The history of the %s was deleted with its deployment or definition, by %s at %s."
                .formatted(what, orProgram(deletedBy), deletedAt.truncatedTo(ChronoUnit.SECONDS));
    }

    private static String orProgram(String person) {
        return person.isEmpty() ? "a program" : person;
    }
}
