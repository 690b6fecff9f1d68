package io.quiesce.steps.applications;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.remote.hosts.Patch;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Run;
import java.util.List;
import java.util.OptionalInt;

/**
 * Closes the entry of a patch that has ended. A failure stays open until a patch repairs it, or a person accepts it.
 *
 */
public final class PatchResults {

    /** The name of a failure that the next successful patch repairs. */
    private static final String UNFINISHED = "unfinished";

    /** The name of a failure that no patch repairs, because the package counts as installed. */
    private static final String SCRIPT = "package-script";

    private PatchResults() {}

    /** @param id the full id of the patch command */
    public static void ended(Run run, String node, String id, OptionalInt exitCode) {
        if (exitCode.equals(OptionalInt.of(0))) {
            run.openChanges().close(node, OpenChange.FAILED_PATCH, UNFINISHED);
            run.openChanges().close(node, OpenChange.PATCH, id);
        } else {
            run.openChanges().replace(OpenChange.PATCH, id, failure(node, exitCode));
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
    public static void closeAccepted(Run run, String node) {
        run.openChanges().entries().stream()
                .filter(entry -> entry.change().is(OpenChange.FAILED_PATCH)
                        && entry.change().node().equals(node))
                .filter(entry -> isAccepted(run, warning(entry)))
                .forEach(entry -> run.openChanges().close(entry.change()));
    }

    private static boolean isAccepted(Run run, Finding warning) {
        return !run.power().wasBatteryShutdown()
                && run.findPlan().filter(plan -> plan.approvedBy() != null).stream()
                        .flatMap(plan -> plan.findings().stream())
                        .anyMatch(accepted -> accepted.covers(warning));
    }

    public static List<OpenChange> failures(Run run, Target target) {
        return run.openChanges().onNodes(List.of(target.node())).stream()
                .filter(change -> change.is(OpenChange.FAILED_PATCH))
                .toList();
    }
}
