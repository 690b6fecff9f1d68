package io.quiesce.web.pages;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.web.evidence.CommandQuery;
import io.quiesce.web.evidence.CommandQuery.Effect;
import io.quiesce.web.evidence.CommandQuery.OutcomeFilter;
import io.quiesce.web.evidence.Evidence;
import io.quiesce.web.evidence.FoundCommands;
import io.quiesce.web.history.RunList;
import io.quiesce.web.live.LiveRun;
import io.quiesce.web.live.RunFeed;
import io.quiesce.web.live.RunReader;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** The JSON API for reading runs. Our own pages use it too. */
@RestController
record RunApi(RunReader reader, RunList runs, RunFeed feed, Evidence evidence) {

    /** A run, and a process instance in it. */
    record InstanceInRun(String run, String instance) {}

    @GetMapping("/runs/{runId}/live")
    LiveRun live(
            @PathVariable String runId,
            @RequestParam(defaultValue = "" + RunFeed.COMMANDS) int commands,
            @RequestParam(required = false) @Nullable String drain) {
        return reader.read(runId, commands, drain).orElseThrow(() -> RequestRefused.unknown("run", runId));
    }

    /** Streams the run's current state and then every change, until the run has ended and is cleaned up. */
    @GetMapping(path = "/runs/{runId}/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    ResponseEntity<SseEmitter> events(@PathVariable String runId) {
        SseEmitter events = feed.follow(runId).orElseThrow(() -> RequestRefused.unknown("run", runId));
        return ResponseEntity.ok()
                .cacheControl(CacheControl.noStore())
                // a buffering proxy would hold back all events until the run ends
                .header("X-Accel-Buffering", "no")
                .body(events);
    }

    /**
     * Returns one page of the run's matching commands, the newest first.
     *
     * @param turn if given, the children of a series are searched too: those of this turn alone, unless it is empty
     */
    @GetMapping("/runs/{runId}/commands")
    FoundCommands commands(
            @PathVariable String runId,
            @RequestParam(defaultValue = "") String text,
            @RequestParam(defaultValue = "") String node,
            @RequestParam(defaultValue = "") String step,
            @RequestParam(defaultValue = "") String how,
            @RequestParam(defaultValue = "") String changed,
            @RequestParam(required = false) @Nullable String turn,
            @RequestParam(defaultValue = "100") int limit,
            @RequestParam(defaultValue = "" + RunReader.NEWEST) long before) {
        CommandQuery query = new CommandQuery(text, node, step, OutcomeFilter.of(how), Effect.of(changed));
        Optional<FoundCommands> found = turn == null
                ? reader.commands(runId, query, limit, before)
                : reader.commandsOfSeries(runId, turn, query, limit, before);
        return found.orElseThrow(() -> RequestRefused.unknown("run", runId));
    }

    /** Returns the data that a task showed when a person answered it, keyed by variable name. */
    @GetMapping("/runs/{runId}/decisions/{number}")
    JsonNode formValues(@PathVariable String runId, @PathVariable long number) {
        return evidence.formValues(runId, number)
                .orElseThrow(() -> RequestRefused.unknown("decision in this run", number));
    }

    /** The run that a process instance belongs to, itself or as a called process. */
    @GetMapping("/runs/of-instance/{instanceId}")
    InstanceInRun ofInstance(@PathVariable String instanceId) {
        return runs.rootOf(instanceId)
                .map(root -> new InstanceInRun(root, instanceId))
                .orElseThrow(() -> RequestRefused.unknown("process instance", instanceId));
    }

    @GetMapping("/runs/of-task/{taskId}")
    InstanceInRun ofTask(@PathVariable String taskId) {
        return runs.task(taskId)
                .map(task -> new InstanceInRun(task.getRootProcessInstanceId(), task.getProcessInstanceId()))
                .orElseThrow(() -> RequestRefused.unknown("task", taskId));
    }
}
