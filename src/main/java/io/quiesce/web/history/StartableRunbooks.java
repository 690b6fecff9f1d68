package io.quiesce.web.history;

import io.quiesce.core.database.EngineViews;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Stack;
import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.web.visitor.Visitor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the runbooks that people can start, and their ends, from the deployed diagrams. Thread-safe. */
@Component
public final class StartableRunbooks {

    private static final String LATEST = """
            select id, process, coalesce(name, process) from %1$s d
            where (is_startable or (is_active and process like '%2$s%%')) and tenant is null and (process, version) in
                (select process, max(version) from %1$s o where tenant is null group by process)
            order by id""".formatted(EngineViews.DEFINITIONS, Stack.CHECKS);

    private record Definition(String id, String key, String name) {}

    private final JdbcClient jdbc;
    private final RepositoryService repository;
    private final IdentityService identity;

    /** Caches runbooks by definition id. A definition never changes. */
    private final Map<String, StartableRunbook> byDefinition = new ConcurrentHashMap<>();

    StartableRunbooks(JdbcClient jdbc, RepositoryService repository, IdentityService identity) {
        this.jdbc = jdbc;
        this.repository = repository;
        this.identity = identity;
    }

    /** Returns the runbooks that can be started in Tasklist, sorted by name. */
    public List<StartableRunbook> runbooks() {
        return Visitor.bypassingRights(
                identity,
                () -> definitions().stream()
                        .map(definition -> byDefinition.computeIfAbsent(definition.id(), any -> runbook(definition)))
                        .sorted(Comparator.comparing(StartableRunbook::name))
                        .toList());
    }

    /** Returns the checks of {@code scripts/checks/}, which run on any cluster. */
    public List<StartableRunbook> checks(Cluster cluster) {
        return runbooks().stream()
                .filter(runbook -> cluster.stack().isCheckRunbook(runbook.key()))
                .toList();
    }

    private List<Definition> definitions() {
        return jdbc.sql(LATEST)
                .query((row, index) -> new Definition(row.getString(1), row.getString(2), row.getString(3)))
                .list();
    }

    public RunbookEnds ends() {
        return new RunbookEnds(runbooks());
    }

    private StartableRunbook runbook(Definition definition) {
        BpmnModelInstance model = model(definition);
        List<RunbookEnd> ends = new ArrayList<>();
        for (EndEvent end : model.getModelElementsByType(EndEvent.class)) {
            if (end.getParentElement() instanceof Process
                    || (end.getParentElement() instanceof SubProcess event
                            && event.triggeredByEvent()
                            && event.getParentElement() instanceof Process)) {
                ends.add(end(end));
            }
        }
        String key = definition.key();
        Optional<Process> process = model.getModelElementsByType(Process.class).stream()
                .filter(each -> each.getId().equals(key))
                .findFirst();
        Optional<String> needsNode = process.flatMap(found -> ExtensionProperty.findNonBlank(found, "needsNode"));
        RunbookAction action = new RunbookAction(
                process.flatMap(found -> ExtensionProperty.findNonBlank(found, "action")),
                process.flatMap(found -> ExtensionProperty.findNonBlank(found, "nodeAction")));
        return new StartableRunbook(
                key, definition.name(), purpose(process), ends, needsNode.equals(Optional.of("on")), action);
    }

    private static RunbookEnd end(EndEvent end) {
        return new RunbookEnd(
                end.getId(),
                Objects.requireNonNullElse(end.getName(), end.getId()),
                ExtensionProperty.findNonBlank(end, "result").flatMap(StartableRunbooks::tone),
                ExtensionProperty.findNonBlank(end, "next"),
                ExtensionProperty.findNonBlank(end, "nextName"),
                ExtensionProperty.findNonBlank(end, "also"));
    }

    private static Optional<Tone> tone(String word) {
        return Stream.of(Tone.good, Tone.remarks, Tone.bad)
                .filter(tone -> tone.name().equals(word))
                .findFirst();
    }

    /** Returns the first sentence of the process documentation. */
    private static String purpose(Optional<Process> process) {
        return process.stream()
                .flatMap(found -> found.getDocumentations().stream())
                .map(documentation -> documentation.getTextContent().strip().split("(?<=\\.)\\s", 2)[0])
                .findFirst()
                .orElse("");
    }

    /** Avoids the engine's parser, which would load any schema that an old diagram refers to. */
    private BpmnModelInstance model(Definition definition) {
        try (InputStream diagram = repository.getProcessModel(definition.id())) {
            return DiagramText.read(FileText.of(diagram.readAllBytes()).text());
        } catch (IOException e) {
            throw new UncheckedIOException("the diagram " + definition.id() + " cannot be read", e);
        }
    }
}
