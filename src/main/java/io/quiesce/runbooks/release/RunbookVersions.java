package io.quiesce.runbooks.release;

import io.quiesce.core.basics.Starter;
import io.quiesce.inventory.Stack;
import io.quiesce.run.Engine;
import io.quiesce.run.lock.ClusterRules;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.deploy.RunbookContent;
import io.quiesce.runbooks.questions.Respondent;
import io.quiesce.runbooks.release.ReleaseState.SignatureKind;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.springframework.stereotype.Component;

/** Tells whether a version of a runbook is shipped, released or neither. Checks no rights. Thread-safe. */
@Component
public final class RunbookVersions {

    public enum Standing {
        SHIPPED,
        RELEASED,
        UNRELEASED
    }

    private record Content(String digest, boolean isInJar) {

        static Content of(String runbook, RunbookContent files) {
            return new Content(files.digest(runbook), files.edited().isEmpty());
        }
    }

    private final Engine engine;
    private final DeployedDiagram diagrams;
    private final ReleaseRows rows;
    private final ReplacementRows replacements;
    private final ClusterRules rules;

    /** By the id of the definition, which never changes. */
    private final Map<String, Content> contents = new ConcurrentHashMap<>();

    RunbookVersions(
            Engine engine,
            DeployedDiagram diagrams,
            ReleaseRows rows,
            ReplacementRows replacements,
            ClusterRules rules) {
        this.engine = engine;
        this.diagrams = diagrams;
        this.rows = rows;
        this.replacements = replacements;
        this.rules = rules;
    }

    /** A version that replaces a released edit needs a release of its own, whatever its content. */
    public Standing standing(String definitionId) {
        return replacements
                .find(definitionId)
                .map(replacement -> standingByRelease(replacement.digest()))
                .orElseGet(() -> standing(content(definitionId)));
    }

    /** Judges a content alone. */
    Standing standing(String runbook, RunbookContent files) {
        return standing(Content.of(runbook, files));
    }

    private Standing standing(Content content) {
        return isShipped(content) ? Standing.SHIPPED : standingByRelease(content.digest());
    }

    private Standing standingByRelease(String digest) {
        return rows.has(digest, SignatureKind.FINAL) ? Standing.RELEASED : Standing.UNRELEASED;
    }

    /** Whether its content came with Quiesce. It may still need a release: see {@link #standing(String)}. */
    boolean isShipped(String definitionId) {
        return isShipped(content(definitionId));
    }

    private boolean isShipped(Content content) {
        return content.isInJar() || rows.has(content.digest(), SignatureKind.SHIPPED);
    }

    /** Returns the digest under which approvers release this version. */
    public String releaseDigest(String definitionId) {
        return replacements.find(definitionId).map(ReplacementRows.Row::digest).orElseGet(() -> digest(definitionId));
    }

    /** Records that a version is shipped, so that it still counts as shipped after an upgrade replaces the jar. */
    public void rememberIfShipped(String definitionId) {
        Content content = content(definitionId);
        if (content.isInJar() && !rows.has(content.digest(), SignatureKind.SHIPPED)) {
            rows.add(content.digest(), SignatureKind.SHIPPED, Starter.QUIESCE, "");
        }
    }

    /**
     * Starts a run whose version no person has chosen, under the current login, and returns its id. On a cluster that
     * needs a second person it takes the newest version that the rule allows: an edit must not stop a shutdown on
     * batteries.
     */
    public String start(String runbook, Map<String, Object> variables) {
        RuntimeService runtime = engine.runtime();
        return releasedFor(String.valueOf(variables.get("cluster")), runbook)
                .map(version -> runtime.startProcessInstanceById(version, variables))
                .orElseGet(() -> runtime.startProcessInstanceByKey(runbook, variables))
                .getId();
    }

    /** Returns the id of the definition that {@link #start} takes; empty if it takes the latest. */
    public Optional<String> releasedFor(String cluster, String runbook) {
        return rules.find(cluster).secondPerson()
                ? newestFirst(runbook).stream()
                        .map(ProcessDefinition::getId)
                        .filter(id -> isAllowed(runbook, id))
                        .findFirst()
                : Optional.empty();
    }

    /** Returns the version that {@link #start} takes; empty if the runbook is not deployed. */
    public Optional<DrawnRunbook> forStart(String cluster, String runbook) {
        return releasedFor(cluster, runbook)
                .or(() -> newestFirst(runbook).stream().findFirst().map(ProcessDefinition::getId))
                .map(this::drawn);
    }

    /**
     * The version of a runbook that {@link #start} takes on a cluster.
     *
     * @param number empty if the cluster allows none
     * @param newest the number of the version that was deployed last
     */
    public record InUse(String cluster, String runbook, Optional<Integer> number, int newest) {}

    /** Returns empty if the runbook is not deployed. */
    public Optional<InUse> findInUse(String cluster, String runbook) {
        return newestFirst(runbook).stream().findFirst().map(newest -> {
            Optional<ProcessDefinition> used = rules.find(cluster).secondPerson()
                    ? releasedFor(cluster, runbook).map(this::definition)
                    : Optional.of(newest);
            return new InUse(cluster, runbook, used.map(ProcessDefinition::getVersion), newest.getVersion());
        });
    }

    /** Like {@link #forStart}, but empty if the cluster needs a second person and no version is released. */
    public Optional<DrawnRunbook> findAllowed(String cluster, String runbook) {
        return rules.find(cluster).secondPerson()
                ? releasedFor(cluster, runbook).map(this::drawn)
                : forStart(cluster, runbook);
    }

    /**
     * Whether {@link #start} may take this version on a cluster that needs a second person. An edit must be released
     * and, unless it is a status runbook, must still have its approval task.
     */
    private boolean isAllowed(String runbook, String definitionId) {
        return standing(definitionId) != Standing.UNRELEASED
                && (isShipped(definitionId)
                        || runbook.endsWith(Stack.STATUS)
                        || drawn(definitionId).outline().hasApproval());
    }

    public String digest(String definitionId) {
        return content(definitionId).digest();
    }

    public DrawnRunbook drawn(String definitionId) {
        return read(any -> diagrams.readVersion(definitionId).runbook());
    }

    public RunbookContent files(String definitionId) {
        return read(any -> diagrams.contentOf(definitionId));
    }

    public List<ProcessDefinition> newestFirst(String runbook) {
        return read(engine -> engine.getRepositoryService()
                .createProcessDefinitionQuery()
                .processDefinitionKey(runbook)
                .withoutTenantId()
                .orderByProcessDefinitionVersion()
                .desc()
                .list());
    }

    ProcessDefinition definition(String id) {
        return read(engine -> engine.getRepositoryService().getProcessDefinition(id));
    }

    /** A person who may start or release a runbook needs no right to read its deployment. */
    <T> T read(Function<ProcessEngine, T> query) {
        ProcessEngine running = engine.get();
        return new Respondent("", List.of()).impersonate(running.getIdentityService(), () -> query.apply(running));
    }

    private Content content(String definitionId) {
        return contents.computeIfAbsent(
                definitionId, id -> Content.of(definition(id).getKey(), files(id)));
    }
}
