package io.quiesce.transcript;

import java.util.Map;

/**
 * One form of a report.
 *
 * @param markdown the report
 * @param logs the texts that go with it, by the path of the file in the archive
 */
public record BugReportText(String title, String markdown, Map<String, String> logs) {
    public BugReportText {
        logs = Map.copyOf(logs);
    }
}
