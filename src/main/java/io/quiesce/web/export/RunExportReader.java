package io.quiesce.web.export;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.record.results.StepResults;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.web.evidence.Evidence;
import io.quiesce.web.evidence.ExportedInput;
import io.quiesce.web.evidence.ListedCommand;
import io.quiesce.web.evidence.ListedDecision;
import io.quiesce.web.history.ActivityQueries;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.live.LiveRun;
import io.quiesce.web.live.RunReader;
import io.quiesce.web.visitor.Visitor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.springframework.stereotype.Component;

/** Collects the complete record of a run. Thread-safe. */
@Component
public final class RunExportReader {

    private static final int ALL = Integer.MAX_VALUE;

    private static final int BATCH_SIZE = 200;

    private final RunReader reader;
    private final RunList runs;
    private final Evidence evidence;
    private final StepResults results;
    private final ReportFiles reports;
    private final Plans plans;
    private final RepositoryService repository;
    private final IdentityService identity;
    private final Clock clock;
    private final ChildRuns childRuns;
    private final ActivityQueries activities;

    RunExportReader(
            RunReader reader,
            RunList runs,
            Evidence evidence,
            StepResults results,
            ReportFiles reports,
            Plans plans,
            RepositoryService repository,
            IdentityService identity,
            Clock clock,
            ChildRuns childRuns,
            ActivityQueries activities) {
        this.childRuns = childRuns;
        this.activities = activities;
        this.reader = reader;
        this.runs = runs;
        this.evidence = evidence;
        this.results = results;
        this.reports = reports;
        this.plans = plans;
        this.repository = repository;
        this.identity = identity;
        this.clock = clock;
    }

    /** Returns empty if there is no such run. */
    public Optional<RunExport> read(String runId) {
        return read(runId, List.of());
    }

    /** Like {@link #read}, with all that the children of a series have done. */
    public Optional<RunExport> readWithChildren(String runId) {
        Map<String, List<ChildRun>> byTurn = childRuns.findByParent(runId).stream()
                .collect(Collectors.groupingBy(TurnProgress::nameOf, LinkedHashMap::new, Collectors.toList()));
        return read(runId, byTurn.values().stream().flatMap(List::stream).toList());
    }

    private Optional<RunExport> read(String runId, List<ChildRun> children) {
        Instant made = Instant.now(clock).truncatedTo(ChronoUnit.MILLIS);
        return reader.readInFull(runId).map(run -> export(runId, run, made, children));
    }

    private RunExport export(String runId, LiveRun run, Instant made, List<ChildRun> children) {
        Map<String, String> names = new HashMap<>();
        run.grid().forEach(tally -> names.put(tally.step(), tally.stepName()));
        List<String> definitions = run.instances().stream()
                .map(instance -> instance.runbook().id())
                .distinct()
                .toList();
        Map<Long, JsonNode> shown = formValues(runId, run.decisions());
        Map<String, String> diagrams = diagrams(definitions);
        return new RunExport(
                made,
                Visitor.of(identity).person(),
                run,
                plans.find(runId).map(RunExportReader::plan).orElse(null),
                run.drains().stream()
                        .map(name -> evidence.drain(runId, name, ALL))
                        .toList(),
                results.findAll(runId),
                shown,
                reports.findByRun(runId),
                evidence.path(runId),
                diagrams,
                Stream.concat(missingDiagrams(definitions, diagrams), runs.deletedPhases(runId).stream())
                        .toList(),
                () -> allCommands(runId, step -> names.getOrDefault(step, step)),
                () -> evidence.inputs(runId).iterator(),
                children.isEmpty() ? null : () -> recordsOf(children),
                children.isEmpty() ? null : () -> inputsOf(children));
    }

    private Iterator<ChildRecord> recordsOf(List<ChildRun> children) {
        return children.stream()
                .flatMap(child -> runs.find(child.id()).map(facts -> recordOf(child, facts)).stream())
                .iterator();
    }

    private ChildRecord recordOf(ChildRun child, RunFacts facts) {
        UnaryOperator<String> names = activities.visited(child.id())::name;
        List<ListedDecision> decisions = evidence.decisions(child.id(), ALL, names);
        return new ChildRecord(
                TurnProgress.nameOf(child),
                child.planOnly(),
                facts,
                decisions,
                formValues(child.id(), decisions),
                evidence.notes(child.id(), ALL),
                results.findAll(child.id()),
                () -> allCommands(child.id(), names));
    }

    private Iterator<ExportedInput> inputsOf(List<ChildRun> children) {
        Set<String> seen = new HashSet<>();
        return children.stream()
                .flatMap(child -> evidence.inputs(child.id()).stream())
                .filter(input -> seen.add(input.sha256()))
                .iterator();
    }

    private Map<Long, JsonNode> formValues(String runId, List<ListedDecision> decisions) {
        Map<Long, JsonNode> byNumber = new LinkedHashMap<>();
        for (ListedDecision decision : decisions) {
            evidence.formValues(runId, decision.no()).ifPresent(values -> byNumber.put(decision.no(), values));
        }
        return byNumber;
    }

    private static ExportedPlan plan(StoredPlan plan) {
        return new ExportedPlan(
                plan.hash(), plan.approvedBy(), Json.readTree("the plan of the run " + plan.runId(), plan.body()));
    }

    private Map<String, String> diagrams(List<String> definitions) {
        Map<String, String> diagrams = new LinkedHashMap<>();
        definitions.forEach(id -> diagram(id).ifPresent(diagram -> diagrams.put(id, diagram)));
        return diagrams;
    }

    private static Stream<String> missingDiagrams(List<String> definitions, Map<String, String> diagrams) {
        return definitions.stream()
                .filter(definition -> !diagrams.containsKey(definition))
                .map(
                        "The diagram of %s was deleted with its deployment. Its name and version went with it."
                                ::formatted);
    }

    /** The diagram of a definition, as it was deployed; empty if somebody has deleted the deployment since. */
    public Optional<String> diagram(String definitionId) {
        return Visitor.bypassingRights(identity, () -> {
            var definition = repository.createProcessDefinitionQuery().processDefinitionId(definitionId);
            if (definition.count() == 0) {
                return Optional.empty();
            }
            try (InputStream model = repository.getProcessModel(definitionId)) {
                return Optional.of(new String(model.readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException("the diagram " + definitionId + " cannot be read", e);
            }
        });
    }

    /** Reads each batch only when the iteration reaches it. */
    private Iterator<ListedCommand> allCommands(String runId, UnaryOperator<String> names) {
        List<ListedCommand> first = evidence.commandsInFull(runId, -1, BATCH_SIZE, names);
        UnaryOperator<List<ListedCommand>> following =
                batch -> evidence.commandsInFull(runId, batch.getLast().no(), BATCH_SIZE, names);
        return Stream.iterate(first, batch -> !batch.isEmpty(), following)
                .flatMap(List::stream)
                .iterator();
    }
}
