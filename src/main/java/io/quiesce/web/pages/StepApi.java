package io.quiesce.web.pages;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.results.StepResult;
import io.quiesce.record.results.StepResults;
import io.quiesce.web.evidence.CommandQuery;
import io.quiesce.web.evidence.StepCommands;
import io.quiesce.web.history.ActivityQueries;
import io.quiesce.web.history.RunList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.history.HistoricProcessInstance;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves what a run's page shows of one step: its commands and its results. */
@RestController
record StepApi(RunList runs, ActivityQueries activityQueries, StepCommands commands, StepResults results) {

    /** @param activities ids in the runbook's diagram, separated by commas. One that has not run has no commands */
    @GetMapping("/runs/{runId}/steps/{activities}")
    StepCommands.CommandPage commands(
            @PathVariable String runId,
            @PathVariable Set<String> activities,
            @RequestParam(defaultValue = "") String node,
            @RequestParam(defaultValue = "") String how,
            @RequestParam(defaultValue = "") String changed,
            @RequestParam(defaultValue = "0") int page) {
        if (page < 0) {
            throw RequestRefused.unexpected("page", String.valueOf(page), "0 or more");
        }
        var query = new CommandQuery("", node, "", CommandQuery.OutcomeFilter.of(how), CommandQuery.Effect.of(changed));
        List<HistoricProcessInstance> instances = runs.instances(runId, Integer.MAX_VALUE);
        if (instances.isEmpty()) {
            throw RequestRefused.unknown("run", runId);
        }
        ActivityQueries.Visited visited = activityQueries.visited(runId);
        Set<String> called = calledBy(runId, instances)
                .filter(id -> activities.contains(visited.callers().get(id)))
                .flatMap(id -> withDescendants(id, instances))
                .collect(Collectors.toSet());
        return commands.find(new StepCommands.StepScope(runId, activities, called), query, page, visited::name);
    }

    @GetMapping("/runs/{runId}/results/{number}")
    StepResult result(@PathVariable String runId, @PathVariable long number) {
        return results.find(runId, number).orElseThrow(() -> RequestRefused.unknown("result in this run", number));
    }

    private static Stream<String> withDescendants(String id, List<HistoricProcessInstance> instances) {
        return Stream.concat(
                Stream.of(id), calledBy(id, instances).flatMap(child -> withDescendants(child, instances)));
    }

    private static Stream<String> calledBy(String id, List<HistoricProcessInstance> instances) {
        return instances.stream()
                .filter(instance -> id.equals(instance.getSuperProcessInstanceId()))
                .map(HistoricProcessInstance::getId);
    }
}
