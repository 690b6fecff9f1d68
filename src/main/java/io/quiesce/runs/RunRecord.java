package io.quiesce.runs;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.runs.LiveRun.Command;
import io.quiesce.runs.LiveRun.Drain;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The complete record of a run, for archiving. Its components are the fields of the JSON file.
 *
 * @param made when reading began; the record of an active run may include some later events
 * @param madeFor the user who requested the record
 * @param run the run as the pages show it, with all entries but without commands
 * @param plan the plan that was made last, or null if there was none
 * @param drains all drains with all samples
 * @param shown the data that each decision's task showed, keyed by the decision's number
 * @param reportFiles the files of the bug reports, the newest report first. Their content is omitted, because the
 *     record already has their logs as command output
 * @param path the sequence flows in the order taken
 * @param diagrams the diagrams as BPMN, by the id of their definition
 * @param missing one sentence for each part that could no longer be read
 * @param commands all commands with their whole stored output, the oldest first; loaded during iteration
 * @param inputs the distinct standard inputs of the commands; loaded after the commands
 */
record RunRecord(
        Instant made,
        String madeFor,
        LiveRun run,
        @Nullable Plan plan,
        List<Drain> drains,
        Map<Long, JsonNode> shown,
        List<ReportFile> reportFiles,
        List<Taken> path,
        Map<String, String> diagrams,
        List<String> missing,
        Iterable<Command> commands,
        Iterable<Given> inputs) {

    RunRecord {
        drains = List.copyOf(drains);
        shown = Map.copyOf(shown);
        reportFiles = List.copyOf(reportFiles);
        path = List.copyOf(path);
        diagrams = Map.copyOf(diagrams);
        missing = List.copyOf(missing);
    }

    /** A plan and its hash. {@code approvedBy} is null unless a person approved exactly this plan. */
    record Plan(String hash, @Nullable String approvedBy, JsonNode body) {}

    /** The standard input of every command whose {@code input} has this SHA-256. */
    record Given(String sha256, String text) {}

    /**
     * Describes a file of a bug report, so that a copy can be verified against the record.
     *
     * @param report the number of the report in the run
     * @param masked whether names and addresses are masked in the file
     * @param path the download path, relative to the base URL of Quiesce
     * @param sha256 the file's hash, in hexadecimal
     */
    record ReportFile(int report, boolean masked, String name, String path, long bytes, String sha256) {}

    /** A sequence flow, each time that it was taken. */
    record Taken(String instance, String flow, Instant at) {}
}
