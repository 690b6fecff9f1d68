package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

@Schema(description = "The whole plan of a run. Nothing is cut.")
public record Plan(
        @Schema(description = "Send it with the approval.") String hash,
        String title,
        String reason,
        String startedBy,

        @Schema(description = "Whether a finding forbids the approval.")
        boolean blocked,

        @Schema(description = "Further sentences for the approver.")
        List<String> notes,

        @Schema(description = "Approving accepts those that need consent.")
        List<Finding> findings,

        List<Check> checks,
        List<Step> steps,

        @Schema(description = "How the plan differs from one that was approved earlier in this run.")
        List<Change> changes,

        List<Guest> vms,
        List<Volume> volumes,

        @Schema(description = "The text of each script, by its name.")
        Map<String, String> scripts) {

    public record Finding(
            @Schema(allowableValues = {"blocks", "needs consent", "informs"})
            String severity,

            String subject,
            String text,

            @Schema(description = "A stable id. Older plans lack it.") @Nullable
            String code,

            @Schema(description = "Whether it is a note about something that could not be checked.")
            boolean notChecked) {}

    public record Step(
            @Schema(description = "Steps that happen together share a number.") @Nullable
            Integer order,

            String node,
            @Nullable String role,
            String what,

            @Schema(allowableValues = {"change", "wait", "check", "read"})
            String kind,

            @Schema(description = "What a built-in step of Open vStorage or Veritas sends.") @Nullable
            String command) {}

    public record Change(String change, String where, String what) {}

    public record Guest(
            String node,
            String name,
            @Nullable String state,
            @Nullable String autostart) {}

    public record Volume(String volume, String holder, String kind) {}
}
