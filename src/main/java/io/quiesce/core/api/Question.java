package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Schema(description = "A question that is waiting for an answer.")
public record Question(
        @Schema(description = "The run that asks: the requested one, or its child.")
        String run,

        @Schema(description = "The node or cluster of that child. Empty for the requested run.")
        String node,

        @Schema(description = "The id to answer to.") String task,

        @Schema(description = "The kind of question, such as Task_ApprovePlan.")
        String question,

        String title,
        Instant since,

        @Schema(description = "The groups that the runbook asks.")
        List<String> groups,

        @Schema(description = "Who may answer, as a sentence, with the groups of the cluster.")
        String who,

        boolean mayAnswer,

        @Schema(description = "Why you may not answer. Empty if you may.")
        String whyNot,

        @Schema(description = "What the form shows. Empty if that is only the plan.")
        List<Part> parts,

        List<Choice> choices,
        List<Field> fields,

        @Schema(description = "A further field for the decision skip alone. Without it, the series asks again.")
        @Nullable
        Field skipField,

        @Schema(description = "Set if the question approves the plan of the run that asks.") @Nullable
        String planHash,

        @Schema(description = "When that plan starts once it is approved: 'now', or 'at' and a time.") @Nullable
        String starts) {

    public record Part(
            @Schema(allowableValues = {"text", "table", "output"})
            String kind,

            String label,

            @Schema(description = "The paragraphs of a text, or the lines of an output.")
            List<String> lines,

            List<String> columns,
            List<List<String>> rows) {}

    public record Choice(
            @Schema(description = "Send it as the decision.")
            String value,

            String label,
            @Schema(description = "The consequences.") String cost,

            @Schema(description = "Whether a second person must confirm it.")
            boolean force,

            boolean needsComment,

            @Schema(description = "Why it cannot be chosen now. Empty if it can.")
            String whyNot) {}
}
