package io.quiesce.web.rest;

import io.quiesce.core.api.ChangePage;
import io.quiesce.core.api.Routes;
import io.quiesce.web.evidence.RunChanges;
import io.quiesce.web.history.RunList;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import java.util.Set;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the changes of a run with their output. */
@RestController
record LogApi(RunList runs, RunChanges changes) {

    @Operation(summary = "List the changes of a run and of its children with their output, the oldest first.")
    @GetMapping(Routes.CHANGES)
    ChangePage listChanges(
            @PathVariable String runId,
            @RequestParam(defaultValue = "") String node,
            @Parameter(description = "Only changes with a higher number.") @RequestParam(defaultValue = "0") long after,
            @Parameter(description = "Numbers of earlier changes to include, such as those that were still running.")
                    @RequestParam(defaultValue = "")
                    Set<Long> also) {
        return changes.find(
                runs.find(runId).orElseThrow(() -> runs.unknown(runId)).id(), node, after, also);
    }
}
