package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a maintainer needs to understand a run, with known names and secrets masked. */
@Schema(description = "The masked record of a run and its children, of at most 4 MiB.")
public record SupportBundle(
        @Schema(description = "The version of this layout.") int format,
        Instant made,

        @Schema(description = "Of Quiesce and what it runs on.")
        Map<String, String> versions,

        @Schema(description = "How many entries of each list the size limit has left out.")
        Map<String, Long> omitted,

        @Schema(
                description =
                        "How many entries of each list have empty texts, because they may show users' own commands.")
        Map<String, Long> withheld,

        @Schema(description = "The requested run, and then its children, the newest first.")
        List<BundledRun> runs,

        List<BundledFinding> findings,
        @Schema(description = "The newest first.") List<BundledStep> steps,
        @Schema(description = "The oldest first.") List<BundledCommand> commands) {

    public static final int FORMAT = 1;
    public static final int MAX_BYTES = 4 * 1024 * 1024;

    /** The name of the file, which does not reveal the cluster. */
    public static String fileName(String runId) {
        return "support-bundle-" + runId.replaceAll("[^\\w-]", "_") + ".json";
    }

    public record BundledRun(
            String id,
            String runbook,
            int version,
            String cluster,

            @Schema(description = "Empty if the cluster has left the inventory.")
            String stack,

            String node,
            String state,
            @Nullable String outcome,
            Instant started,
            @Nullable Instant ended,

            @Schema(description = "The latest answers, as task and choice, the newest first.")
            List<String> decisions) {}

    public record BundledFinding(
            String run, String severity, @Nullable String code, String subject, String text) {}

    public record BundledStep(
            String run,
            String step,
            String state,

            @Schema(description = "Why it failed or is stuck. Empty otherwise.")
            String problem) {}

    public record BundledCommand(
            long no,
            String run,
            String step,
            String node,

            @Schema(description = "Which probe or change this is.")
            String label,

            String kind,
            String line,
            Instant sent,

            @Schema(description = "Null while the command runs.") @Nullable
            String outcome,

            @Nullable Integer exit,
            String detail,
            String out,
            String err,

            @Schema(description = "Whether a part of the standard output is missing.")
            boolean truncated) {}
}
