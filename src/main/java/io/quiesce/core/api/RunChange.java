package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One change on one node, with its output. */
public record RunChange(
        @Schema(description = "Its number among all commands.")
        long no,

        @Schema(description = "The run that sent it, which may be a child of the one asked for.")
        String run,

        String node,
        String name,
        Instant sent,
        @Nullable Instant ended,

        @Schema(
                description =
                        "running, exited, not started, timed out, connection lost, cancelled, still running or unknown.")
        String state,

        @Nullable Integer exit,
        String detail,
        Lines out,
        Lines err) {

    public static final String RUNNING = "running";
    public static final String EXITED = "exited";

    /** What is stored of one stream. */
    public record Lines(
            @Schema(
                    description =
                            "How many lines precede the text; -1 if that is unknown. While a change runs, only its latest lines are kept.")
            int firstLine,

            String text,

            @Schema(description = "Whether the text marks a place where output was left out.")
            boolean hasGap) {

        public static final Lines NONE = new Lines(0, "", false);
    }
}
