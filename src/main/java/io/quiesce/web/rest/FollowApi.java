package io.quiesce.web.rest;

import static io.swagger.v3.oas.annotations.enums.ParameterIn.QUERY;

import io.quiesce.core.api.AbortRequest;
import io.quiesce.core.api.Plan;
import io.quiesce.core.api.Receipt;
import io.quiesce.core.api.Routes;
import io.quiesce.core.api.RunDetail;
import io.quiesce.core.api.RunPage;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.results.ResultRow;
import io.quiesce.record.results.StepResults;
import io.quiesce.run.row.RunRows;
import io.quiesce.web.control.RunAbort;
import io.quiesce.web.history.RunQuery;
import io.quiesce.web.history.RunSearch;
import io.quiesce.web.history.RunSearch.PageOfRuns;
import io.quiesce.web.live.LastDurations;
import io.quiesce.web.live.LiveRun;
import io.quiesce.web.live.RunReader;
import io.quiesce.web.live.WholePlans;
import io.quiesce.web.visitor.RunSentences;
import io.quiesce.web.visitor.Visitor;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Lists runs, follows one, and aborts it. */
@RestController
record FollowApi(
        RunRows rows,
        RunSearch search,
        RunReader reader,
        RunEntries entries,
        WholePlans plans,
        RunAbort aborts,
        LastDurations durations,
        StepResults results,
        ZoneId zone) {

    @Operation(
            summary = "List runs, the newest first.",
            parameters = {
                @Parameter(name = "cluster", in = QUERY),
                @Parameter(name = "node", in = QUERY),
                @Parameter(name = "runbook", in = QUERY),
                @Parameter(
                        name = "person",
                        in = QUERY,
                        description = "Who started the run, or decided anything in it."),
                @Parameter(name = "text", in = QUERY, description = "Words in reasons, comments, commands or output."),
                @Parameter(name = "state", in = QUERY, description = "running, ended, deleted or planned."),
                @Parameter(
                        name = "kind",
                        in = QUERY,
                        description =
                                "maintenance, plan-only, routine or all. By default, routine runs and the children of a series are left out."),
                @Parameter(name = "from", in = QUERY, description = "The first day or time of the start, in ISO 8601."),
                @Parameter(
                        name = "to",
                        in = QUERY,
                        description = "The last day of the start, or a time before which it was."),
                @Parameter(
                        name = "version",
                        in = QUERY,
                        description = "The version of the runbook.",
                        schema = @Schema(type = "integer")),
                @Parameter(name = "outcome", in = QUERY, description = "The id of the end event."),
                @Parameter(name = "changed", in = QUERY, description = "yes keeps the runs that sent a change."),
                @Parameter(
                        name = "sort",
                        in = QUERY,
                        description =
                                "started, ended, took, runbook, where or person. A - before it reverses the order."),
                @Parameter(name = "page", in = QUERY, description = "From 1.", schema = @Schema(type = "integer"))
            })
    @GetMapping(Routes.RUNS)
    RunPage listRuns(@Parameter(hidden = true) @RequestParam Map<String, String> parameters, Visitor visitor) {
        PageOfRuns found = search.find(RunQuery.of(parameters, zone), visitor);
        return new RunPage(entries.toEntries(found.runs()), found.page(), found.hasNext());
    }

    @Operation(summary = "Read a run and its progress. To follow it, poll each second until it is settled.")
    @GetMapping(Routes.RUN)
    RunDetail readRun(@PathVariable String runId) {
        List<String> meant = rows.idsShortenedTo(runId);
        if (meant.size() > 1) {
            throw RequestRefused.wrong("'%s' matches the ids of several runs, expected one of %s."
                    .formatted(runId, String.join(", ", meant)));
        }
        LiveRun live = reader.read(meant.isEmpty() ? runId : meant.get(0), 0, null)
                .orElseThrow(() -> RequestRefused.unknown("run", runId));
        List<ResultRow> answers = live.results().stream()
                .filter(result -> result.kind().equals(RunDetail.Answer.KIND))
                .flatMap(result -> results.find(live.run().id(), result.no()).stream())
                .flatMap(result -> result.rows().stream())
                .toList();
        return RunBodies.detail(entries.toEntry(live.run()), live, answers);
    }

    @Operation(summary = "Read the latest plan of a run. The answer is 404 while there is none.")
    @GetMapping(Routes.PLAN)
    Plan readPlan(@PathVariable String runId) {
        return PlanBodies.plan(plans.requireByRun(runId), durations.sentence(runId));
    }

    @Operation(summary = "Abort a run. This undoes nothing, and is refused past a point of no return.")
    @PostMapping(path = Routes.ABORT, consumes = MediaType.APPLICATION_JSON_VALUE)
    @ResponseStatus(HttpStatus.ACCEPTED)
    Receipt abortRun(@PathVariable String runId, @RequestBody AbortRequest request, Visitor visitor) {
        aborts.abort(runId, visitor, request.reason());
        return new Receipt(runId, RunSentences.BEING_ABORTED);
    }
}
