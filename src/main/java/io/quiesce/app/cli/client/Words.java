package io.quiesce.app.cli.client;

import io.quiesce.app.cli.Text;
import io.quiesce.core.api.RunStatus;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/** States in their colours, and times in this machine's zone. */
final class Words {

    private Words() {}

    static Text of(RunStatus status) {
        return state(status.name());
    }

    /** For the state of a run, a turn, a cluster or a check. */
    static Text state(String state) {
        String words = state.replaceAll("[-_]", " ");
        return switch (state) {
            case "done", "ok", "serves-data" -> Text.good(words);
            case "not_done", "stuck", "failed", "critical", "serves-no-data" -> Text.bad(words);
            case "running", "not_needed" -> new Text(words, Text.Style.PLAIN);
            default -> Text.warning(words);
        };
    }

    static String dayAndTime(@Nullable Instant instant) {
        return instant == null ? "never" : formatted("yyyy-MM-dd HH:mm", instant);
    }

    static String time(Instant instant) {
        return formatted("HH:mm:ss", instant);
    }

    private static String formatted(String pattern, Instant instant) {
        return DateTimeFormatter.ofPattern(pattern).format(instant.atZone(ZoneId.systemDefault()));
    }
}
