package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Schema(description = "A run and its progress.")
public record RunDetail(
        RunEntry run,

        @Schema(description = "Where the run is, or how it ended.")
        String sentence,

        @Schema(
                description =
                        "The state in which the run left the cluster, or what its plan asks. Otherwise the sentence.")
        String headline,

        @Schema(description = "What a person should do. May be empty.")
        String advice,

        @Schema(
                description =
                        "Whether the run has ended, its clean-up is over or stuck, and its cluster has been checked.")
        boolean settled,

        @Schema(description = "The id of the runbook to start next.") @Nullable
        String next,

        @Schema(description = "Why the active run can no longer be aborted.") @Nullable
        String noAbort,

        @Schema(description = "Trouble that holds up all runs.") @Nullable
        String hindrance,

        @Schema(description = "Why the cluster stays locked after the end.") @Nullable
        String kept,

        @Schema(description = "The series that has started this run.") @Nullable
        String partOf,

        @Schema(description = "What has broken, if the run is stuck.")
        List<String> incidents,

        @Schema(description = "What people must know before the next step.")
        List<String> warnings,

        @Schema(
                description =
                        "What Quiesce has changed on the cluster and not put back. Empty while the run is active.")
        List<OpenChange> openChanges,

        @Schema(description = "Ordered by their start.") List<Activity> activities,

        @Schema(description = "The wait that the run or its current child is in.") @Nullable
        Progress progress,

        List<NodeEntry> nodes,
        @Nullable Series series,
        @Nullable FinalCheck finalCheck,

        @Schema(description = "What each node has answered to a check of scripts/checks. Empty for other runs.")
        List<Answer> answers) {

    public record Answer(
            String node,

            @Schema(allowableValues = {"ok", "warning", "critical", "unknown"})
            String status,

            String sentence) {

        /** The kind of the result that holds the answers in the record. */
        public static final String KIND = "check";
    }

    @Schema(description = "A period in which a step, a task or a phase was active.")
    public record Activity(
            @Schema(description = "The process instance. With id and started, it identifies the period.")
            String instance,

            String id,
            String name,

            @Schema(allowableValues = {"step", "task", "phase"})
            String kind,

            Instant started,
            @Nullable Instant ended,
            boolean cancelled) {}

    public record OpenChange(
            @Schema(description = "Empty if it concerns the whole cluster.")
            String node,

            @Schema(description = "Such as application, patch, failed-patch, command or drawn.")
            String kind,

            @Schema(description = "Such as: ledger is stopped")
            String text,

            @Schema(description = "The run that has made it.")
            String run,

            Instant since,

            @Schema(description = "The id of the runbook that puts it back.") @Nullable
            String remedy) {}

    public record Progress(String sentence, long left, long total) {}

    @Schema(description = "A run that starts child runs, one for each node, batch or cluster.")
    public record Series(
            @Schema(description = "Such as: 5 of 12 nodes done")
            String progress,

            List<Turn> turns,

            @Schema(description = "When the series is expected to end.") @Nullable
            Instant forecast) {}

    public record Turn(
            String name,

            @Schema(allowableValues = {"waiting", "running", "done", "failed", "skipped", "not_needed"})
            String state,

            @Schema(description = "The stage that a running turn is in. May be empty.")
            String stage,

            @Schema(description = "The step that a running turn is in. May be empty.")
            String step,

            @Schema(description = "Its latest child run.") @Nullable
            String run,

            @Nullable Instant started,
            @Nullable Instant ended,

            @Schema(description = "Why it failed. Usually empty.")
            String problem) {}
}
