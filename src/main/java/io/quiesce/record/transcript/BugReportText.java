package io.quiesce.record.transcript;

import java.util.Map;

/**
 * A bug report, either as it is or masked.
 *
 * @param logs the texts that go with it, by the path of the file in the archive
 */
public record BugReportText(String title, String markdown, Map<String, String> logs) {
    public BugReportText {
        logs = Map.copyOf(logs);
    }
}
