package io.quiesce.run.lock;

import io.quiesce.core.facts.Finding;
import java.util.List;

/**
 * The plan that was approved for a child as a part of its parent's plan.
 *
 * @param runId the plan-only run that made it
 * @param hash its fingerprint, which the parent's fingerprint covers
 * @param onlyNoted its findings that the parent's plan showed as notes. Nobody has accepted those
 */
public record PlannedChild(String runId, String hash, List<Finding> onlyNoted) {

    /** For a child that was not planned with its parent, and so needs its own approval. */
    public static final PlannedChild NONE = new PlannedChild("", "");

    public PlannedChild {
        onlyNoted = List.copyOf(onlyNoted);
    }

    public PlannedChild(String runId, String hash) {
        this(runId, hash, List.of());
    }
}
