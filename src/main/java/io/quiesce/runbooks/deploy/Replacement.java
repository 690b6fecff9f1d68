package io.quiesce.runbooks.deploy;

import io.quiesce.core.api.Release.ReplacedEdit;

/**
 * A version of a runbook that was deployed over a released edit. It needs a release of its own.
 *
 * @param digest identifies it on the page of releases
 */
public record Replacement(String runbook, int version, String digest, ReplacedEdit replaced) {

    /** Says what the deployment takes away, and that it does not count yet. */
    public String sentence() {
        String removes =
                replaced.removedSteps().isEmpty() ? "" : ", and removes " + String.join(", ", replaced.removedSteps());
        return "Version %d of %s replaces the released version %d%s. It needs a release."
                .formatted(version, runbook, replaced.version(), removes);
    }
}
