package io.quiesce.web.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.runbooks.questions.PlanViews;
import io.quiesce.web.history.RunList;
import org.springframework.stereotype.Component;

/** Reads the latest plan of a run with no list cut, for its page and its JSON. Thread-safe. */
@Component
public final class WholePlans {

    private final RunList runs;
    private final PlanViews views;

    WholePlans(RunList runs, PlanViews views) {
        this.runs = runs;
        this.views = views;
    }

    public boolean exists(String runId) {
        return views.findOrRebuild(runId).isPresent();
    }

    /** @throws RequestRefused if there is no such run, or if it has no plan */
    public JsonNode requireByRun(String runId) {
        if (runs.rootOf(runId).isEmpty()) {
            throw runs.unknown(runId);
        }
        return views.findOrRebuild(runId)
                .orElseThrow(() -> RequestRefused.unknown("plan of the run", runId))
                .whole();
    }
}
