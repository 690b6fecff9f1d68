package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Schema(description = "One content of an edited runbook, and who has released it.")
public record Release(
        @Schema(
                description =
                        "Names the content, whatever clusters and nodes its forms list. A return to shipped or released content has a digest of its own.")
        String digest,

        String runbook,
        String name,
        int version,

        @Schema(description = "The clusters and sites on which it runs only once released.")
        List<String> clusters,

        @Schema(description = "Who has deployed it. Empty if it came from a folder.")
        List<String> editors,

        List<Releaser> releasers,

        @Schema(description = "How many approvers must still release it: 0, 1 or 2.")
        int missing,

        @Schema(description = "Why you may not release it. Empty if you may.")
        String whyNot,

        @Schema(description = "What is to be released. Null in a list.") @Nullable
        ReleaseContent content) {

    public record Releaser(String person, Instant at, String comment) {}

    public record ReleaseContent(
            boolean hasApproval,

            @Schema(description = "How its diagrams differ from the shipped ones of the same id.")
            List<String> differences,

            @Schema(description = "Its steps that change hosts or send a command, in order.")
            List<DrawnCommand> steps,

            @Schema(description = "The files that are not the shipped ones.")
            List<EditedFile> files,

            @Schema(description = "The released edit that it was deployed over. Null if there is none.") @Nullable
            ReplacedEdit replaces) {}

    public record ReplacedEdit(
            int version,

            @Schema(description = "The names of its steps that the new version lacks.")
            List<String> removedSteps,

            @Schema(description = "All that the new version does differently, including these steps.")
            List<String> differences) {}

    public record DrawnCommand(
            String name,
            @Schema(description = "The kind of step.") String step,

            @Schema(description = "Its inputs as they are drawn, each as name = value.")
            List<String> inputs) {}

    public record EditedFile(String name, String text) {}

    public record ReleaseRequest(@Nullable String comment) {}
}
