package io.quiesce.web.export;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.record.results.StepResult;
import io.quiesce.web.evidence.DrainChart;
import io.quiesce.web.evidence.ExportedInput;
import io.quiesce.web.evidence.ListedCommand;
import io.quiesce.web.evidence.TakenFlow;
import io.quiesce.web.live.LiveRun;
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
 * @param results what the steps have proved, with all rows; empty for a run from before V74
 * @param shown the data that each decision's task showed, keyed by the decision's number
 * @param reportFiles the files of the bug reports, the newest report first. Their content is omitted, because the
 *     record already has their logs as command output
 * @param path the sequence flows in the order taken
 * @param diagrams the diagrams as BPMN, by the id of their definition
 * @param missing one sentence for each part that could no longer be read
 * @param commands all commands with their whole stored output, the oldest first; loaded during iteration
 * @param inputs the distinct standard inputs of the commands; loaded after the commands
 * @param children what the children of a series have done, by turn; loaded during iteration. Null for other runs, and
 *     in a sealed record: each child has a seal of its own
 * @param inputsOfChildren like {@code inputs}; null if {@code children} is
 */
public record RunExport(
        Instant made,
        String madeFor,
        LiveRun run,
        @Nullable ExportedPlan plan,
        List<DrainChart> drains,
        List<StepResult> results,
        Map<Long, JsonNode> shown,
        List<ReportFile> reportFiles,
        List<TakenFlow> path,
        Map<String, String> diagrams,
        List<String> missing,
        Iterable<ListedCommand> commands,
        Iterable<ExportedInput> inputs,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Iterable<ChildRecord> children,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Iterable<ExportedInput> inputsOfChildren) {

    public RunExport {
        drains = List.copyOf(drains);
        results = List.copyOf(results);
        shown = Map.copyOf(shown);
        reportFiles = List.copyOf(reportFiles);
        path = List.copyOf(path);
        diagrams = Map.copyOf(diagrams);
        missing = List.copyOf(missing);
    }
}
