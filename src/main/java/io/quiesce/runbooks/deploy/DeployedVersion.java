package io.quiesce.runbooks.deploy;

import java.time.Instant;

/**
 * One version of a runbook.
 *
 * @param source as the deploying client named it; may be empty
 * @param person who deployed it; empty if Quiesce did
 */
public record DeployedVersion(
        String definitionId,
        String runbook,
        String name,
        int number,
        String deploymentId,
        Instant deployedAt,
        String source,
        String person) {

    /** Also requires that no person deployed it, because a client can claim any source. */
    boolean cameFrom(DeploymentSource deploymentSource) {
        return person.isEmpty() && source.equals(deploymentSource.sourceName());
    }

    boolean isUpload() {
        return !cameFrom(DeploymentSource.SHIPPED) && !cameFrom(DeploymentSource.WATCHED);
    }

    /** Names the person, or else where the files came from. */
    public String deployedBy() {
        if (!person.isEmpty()) {
            return person;
        }
        return cameFrom(DeploymentSource.WATCHED) ? "the watched folder" : "Quiesce";
    }
}
