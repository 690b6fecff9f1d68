package io.quiesce.steps.applications;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.remote.hosts.Patch;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.StepContext;
import java.util.List;
import java.util.OptionalInt;
import org.springframework.stereotype.Component;

/**
 * Closes the entry of a patch that has ended. A failure stays open until a patch repairs it, or a person accepts it.
 * Thread-safe.
 */
@Component
public final class PatchResults {

    /** The name of a failure that the next successful patch repairs. */
    private static final String UNFINISHED = "unfinished";

    /** The name of a failure that no patch repairs, because the package counts as installed. */
    private static final String SCRIPT = "package-script";

    private final OpenChanges changes;
    private final Plans plans;
    private final Battery battery;

    PatchResults(OpenChanges changes, Plans plans, Battery battery) {
        this.changes = changes;
        this.plans = plans;
        this.battery = battery;
    }

    /** @param id the full id of the patch command */
    public void ended(StepContext context, String node, String id, OptionalInt exitCode) {
        if (exitCode.equals(OptionalInt.of(0))) {
            changes.close(context, node, OpenChange.FAILED_PATCH, UNFINISHED);
            changes.close(context, node, OpenChange.PATCH, id);
        } else {
            changes.replace(context, OpenChange.PATCH, id, failure(node, exitCode));
        }
    }

    private static OpenChange failure(String node, OptionalInt exitCode) {
        if (exitCode.equals(OptionalInt.of(Patch.SCRIPT_FAILED))) {
            return OpenChange.of(node, OpenChange.FAILED_PATCH, SCRIPT, "a package's script failed during a patch");
        }
        String phrase = exitCode.isPresent()
                ? "a patch failed with exit code " + exitCode.getAsInt()
                : "a patch ended without an exit code";
        return OpenChange.of(node, OpenChange.FAILED_PATCH, UNFINISHED, phrase);
    }

    static Finding warning(OpenChanges.Entry failure) {
        return Finding.needsConsent(
                failure.change().node(),
                OpenChangeCode.PATCH_FAILED,
                failure.runId(),
                failure.change().phrase());
    }

    /**
     * Closes the node's failures that the run's approver has accepted. On battery, nobody may have read the warning.
     */
    public void closeAccepted(StepContext context, String node) {
        changes.entries(context.lock().cluster()).stream()
                .filter(entry -> entry.change().is(OpenChange.FAILED_PATCH)
                        && entry.change().node().equals(node))
                .filter(entry -> isAccepted(context.runId(), warning(entry)))
                .forEach(entry -> close(context, entry.change()));
    }

    private boolean isAccepted(String runId, Finding warning) {
        return !battery.wasBatteryShutdown(runId)
                && plans.find(runId).filter(plan -> plan.approvedBy() != null).stream()
                        .flatMap(plan -> plan.findings().stream())
                        .anyMatch(accepted -> accepted.covers(warning));
    }

    public List<OpenChange> failures(Target target) {
        return changes.findOnNodes(target.cluster(), List.of(target.node())).stream()
                .filter(change -> change.is(OpenChange.FAILED_PATCH))
                .toList();
    }

    /** Call it when a person has accepted the failure. */
    public void close(StepContext context, OpenChange failure) {
        changes.close(context, failure.node(), failure.kind(), failure.name());
    }
}
