package io.quiesce.runbooks.deploy;

import io.quiesce.core.database.EngineViews;
import io.quiesce.run.Engine;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.runbooks.folder.ScriptStack;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads what the diagrams of a run do on hosts. A deployment never changes, so its files are read once. Thread-safe. */
@Component
public final class DeployedDiagram {

    private final JdbcClient jdbc;
    private final Engine engine;
    private final StepCatalogue steps;
    private final Map<String, Drawn> read = new ConcurrentHashMap<>();

    DeployedDiagram(JdbcClient jdbc, Engine engine, StepCatalogue steps) {
        this.jdbc = jdbc;
        this.engine = engine;
        this.steps = steps;
    }

    /**
     * A runbook as it was deployed.
     *
     * @param name its display name
     */
    public record Drawn(String name, DrawnRunbook runbook) {

        /** Its steps that change hosts or send them commands, in the order in which a run reaches them. */
        public List<DrawnAction> actions() {
            return runbook.outline().actions();
        }
    }

    /**
     * Returns the runbook of an active run.
     *
     * @throws IllegalStateException if there is no such run
     */
    public Drawn readForRun(String runId) {
        return readVersion(versionOf(runId));
    }

    public Drawn readVersion(String definitionId) {
        return read.computeIfAbsent(definitionId, this::read);
    }

    /** Like {@link #definitionOf}, for a run that must be active. */
    public String versionOf(String runId) {
        return definitionOf(runId).orElseThrow(() -> new IllegalStateException("there is no run " + runId));
    }

    /** Returns the id of a run's process definition; empty if the run is not active. */
    Optional<String> definitionOf(String runId) {
        return jdbc.sql("select definition_id from " + EngineViews.INSTANCES + " i where id = ?")
                .param(runId)
                .query(String.class)
                .optional();
    }

    /** Returns the files that were deployed with a process definition, by their names. */
    Map<String, FileText> filesOf(String definitionId) {
        RepositoryService deployed = engine.repository();
        String deployment = deployed.getProcessDefinition(definitionId).getDeploymentId();
        Map<String, FileText> files = new TreeMap<>();
        deployed.getDeploymentResources(deployment)
                .forEach(file -> files.put(file.getName(), FileText.of(file.getBytes())));
        return files;
    }

    public RunbookContent contentOf(String definitionId) {
        return new RunbookContent(filesOf(definitionId));
    }

    /** Whether two versions of a runbook have the same {@link RunbookContent}. A deleted version equals no other. */
    public boolean isSameRunbook(String definitionId, String otherId) {
        return definitionId.equals(otherId) || digest(definitionId).equals(digest(otherId));
    }

    /** Whether a new run of the same runbook would get other diagrams, forms or scripts than this active one has. */
    public boolean isSuperseded(String runId) {
        String own = versionOf(runId);
        return !isSameRunbook(own, latestLike(own));
    }

    /** Returns the scripts of a run that a new run would get with another text; none if the run has ended. */
    public List<String> findChangedScripts(String runId) {
        return definitionOf(runId).stream()
                .flatMap(own -> DrawnRunbook.editedScripts(
                        readVersion(own).runbook().outline(),
                        readVersion(latestLike(own)).runbook().scripts())
                        .stream())
                .toList();
    }

    /** Returns the latest version of the runbook that this is a version of. */
    public String latestLike(String definitionId) {
        RepositoryService deployed = engine.repository();
        ProcessDefinition latest = deployed.createProcessDefinitionQuery()
                .processDefinitionKey(
                        deployed.getProcessDefinition(definitionId).getKey())
                .withoutTenantId()
                .latestVersion()
                .singleResult();
        return latest == null ? definitionId : latest.getId();
    }

    private String digest(String definitionId) {
        var query = engine.repository().createProcessDefinitionQuery().processDefinitionId(definitionId);
        ProcessDefinition version = query.singleResult();
        return version == null ? definitionId : contentOf(definitionId).digest(version.getKey());
    }

    private Drawn read(String definitionId) {
        ProcessDefinition definition = engine.repository().getProcessDefinition(definitionId);
        Map<String, FileText> files = filesOf(definitionId);
        return new Drawn(
                definition.getName() == null ? definition.getKey() : definition.getName(),
                DrawnRunbook.of(definition.getKey(), files, shippedFilesFor(files), steps));
    }

    /** Reads those in the jar, because an editor can change the folder that overrides them. */
    private static Map<String, FileText> shippedFilesFor(Map<String, FileText> deployed) {
        List<String> texts = deployed.values().stream().map(FileText::text).toList();
        Map<String, String> scripts = ScriptStack.scriptsFor(texts, RunbookFiles.scriptsInJar());
        Map<String, FileText> files = new TreeMap<>();
        RunbookFiles.diagramsInJar(scripts).texts().forEach((name, text) -> files.put(name, FileText.of(text)));
        scripts.forEach((name, text) -> files.put(ScriptFiles.PLACE + name, FileText.of(text)));
        return files;
    }
}
