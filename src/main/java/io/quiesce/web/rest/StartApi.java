package io.quiesce.web.rest;

import io.quiesce.core.api.Routes;
import io.quiesce.core.api.RunEntry;
import io.quiesce.core.api.RunbookEntry;
import io.quiesce.core.api.StartRequest;
import io.quiesce.core.facts.Remedy;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.runbooks.deploy.CustomStartFields;
import io.quiesce.runbooks.forms.FormField;
import io.quiesce.web.control.GivenValues;
import io.quiesce.web.control.PlanOnlyStarter;
import io.quiesce.web.control.StartButtons;
import io.quiesce.web.control.StartField;
import io.quiesce.web.control.StartForm;
import io.quiesce.web.control.StartFormReader;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.RuntimeService;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Lists the runbooks of a cluster, and starts one. */
@RestController
record StartApi(
        Inventory inventory,
        StartableRunbooks startable,
        StartButtons buttons,
        StartFormReader forms,
        CustomStartFields diagrams,
        RuntimeService runtime,
        RunEntries entries,
        PlanOnlyStarter plans) {

    private static final String PLAN_ONLY = "planOnly";

    @Operation(summary = "List the runbooks of a cluster or a site, with their start variables.")
    @GetMapping(Routes.RUNBOOKS)
    List<RunbookEntry> listRunbooks(@PathVariable String cluster) {
        Cluster found = inventory.clusterOrSite(cluster).orElseThrow(() -> RequestRefused.unknown("cluster", cluster));
        return startable.runbooks().stream()
                .filter(runbook -> found.stack().takesRunbook(runbook.key()))
                .map(runbook -> new RunbookEntry(
                        runbook.key(),
                        runbook.name(),
                        runbook.purpose(),
                        diagrams.hasPlan(runbook.key()),
                        fields(runbook.key(), cluster)
                                .map(QuestionBodies::fields)
                                .orElse(null)))
                .toList();
    }

    @Operation(summary = "Start a run. A runbook that has a plan changes nothing before the plan is approved.")
    @PostMapping(path = Routes.RUNS, consumes = MediaType.APPLICATION_JSON_VALUE)
    @ResponseStatus(HttpStatus.CREATED)
    RunEntry startRun(@RequestBody StartRequest request, Visitor visitor) {
        boolean planOnly = Boolean.TRUE.equals(request.planOnly());
        if (!planOnly || !visitor.has(Privilege.PLAN_AS_EDITOR)) {
            visitor.require(Privilege.START);
        }
        String runbook = required("runbook", request.runbook());
        String cluster = required("cluster", request.cluster());
        buttons.require(cluster, new Remedy(runbook, null), startable.runbooks());
        Map<String, Object> given = Objects.requireNonNullElse(request.variables(), Map.of());
        for (String name : List.of(StartForm.CLUSTER, PLAN_ONLY)) {
            if (given.containsKey(name)) {
                throw RequestRefused.wrong(
                        "'%s' is inside 'variables', expected it at the top level of the request.".formatted(name));
            }
        }
        Map<String, @Nullable Object> values =
                GivenValues.completed(fields(runbook, cluster).orElse(List.of()), given);
        values.put(StartForm.CLUSTER, cluster);
        if (planOnly && !diagrams.hasPlan(runbook)) {
            throw RequestRefused.wrong("The runbook '%s' has no plan. Nothing was started.".formatted(runbook));
        }
        Map<String, Object> variables = GivenValues.variables(values);
        try {
            return entries.requireById(
                    planOnly
                            ? plans.start(visitor, runbook, cluster, variables)
                            : runtime.startProcessInstanceByKey(runbook, variables)
                                    .getId());
        } catch (AuthorizationException noRight) {
            throw RequestRefused.notAllowed("You may not start this runbook.").asRecorded();
        }
    }

    private static String required(String name, @Nullable String value) {
        if (value == null || value.isBlank()) {
            throw RequestRefused.wrong("'%s' is missing, expected a name.".formatted(name));
        }
        return value;
    }

    /** Returns empty if only Tasklist can show the form. */
    private Optional<List<FormField>> fields(String runbook, String cluster) {
        return forms.read(runbook, cluster, Map.of())
                .map(form -> form.fields().stream()
                        .map(StartField::field)
                        .filter(field -> !field.key().equals(PLAN_ONLY))
                        .toList());
    }
}
