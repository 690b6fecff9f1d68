package io.quiesce.web.rest;

import io.quiesce.core.api.RunEntry;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.history.Tone;
import io.quiesce.web.overview.RunTones;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Adds the status to the facts of runs. Thread-safe. */
@Component
record RunEntries(RunList runs, RunTones tones) {

    RunEntry requireById(String runId) {
        return toEntry(runs.find(runId).orElseThrow(() -> runs.unknown(runId)));
    }

    RunEntry toEntry(RunFacts run) {
        return toEntries(List.of(run)).get(0);
    }

    List<RunEntry> toEntries(List<RunFacts> found) {
        Map<String, Tone> byId = tones.byRunId(found);
        return found.stream()
                .map(run -> RunBodies.entry(run, byId.getOrDefault(run.id(), Tone.over)))
                .toList();
    }
}
