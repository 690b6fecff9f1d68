package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Also the stored form, so a field must not be renamed. */
@Schema(description = "The comparison of the cluster at the end of a run with how it was before.")
public record FinalCheck(
        @Schema(description = "The result in a sentence.") String sentence,

        @Schema(description = "The run whose plan found the earlier state. Missing if that state is unknown.") @Nullable
        String beforeRun,

        Instant checkedAt,

        @Schema(description = "Ordered by their verdicts, the losses first.")
        List<Compared> rows) {

    public FinalCheck {
        rows = List.copyOf(rows);
    }

    /** The verdicts {@code lost} and {@code unknown} make a run end with warnings. */
    public enum Verdict {
        lost,
        unknown,
        intended,
        noted,
        same;

        public boolean warns() {
            return this == lost || this == unknown;
        }
    }

    @Schema(description = "One thing that differs, one check, or all things of a kind that are as before.")
    public record Compared(
            @Schema(description = "Such as host, application, service group, check or change.")
            String kind,

            @Schema(description = "Empty if the row counts the things of its kind.")
            String name,

            @Schema(description = "Empty if it concerns the whole cluster.")
            String node,

            String before,
            String after,

            @Schema(description = "lost and unknown make the run end with warnings.")
            Verdict verdict,

            @Schema(description = "Names the loss. Empty unless the row is a warning.")
            String problem,

            @Schema(description = "What a person should do. May be empty.")
            String advice) {

        public static Compared withoutWarning(
                String kind, String name, String node, String before, String after, Verdict verdict) {
            return new Compared(kind, name, node, before, after, verdict, "", "");
        }
    }

    /** Returns the distinct problems of the rows that are warnings. */
    public List<String> problems() {
        return problemsOf(rows);
    }

    public static List<String> problemsOf(List<Compared> rows) {
        return rows.stream()
                .filter(row -> row.verdict().warns())
                .map(Compared::problem)
                .distinct()
                .toList();
    }
}
