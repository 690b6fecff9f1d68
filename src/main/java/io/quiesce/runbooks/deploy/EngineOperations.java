package io.quiesce.runbooks.deploy;

import io.quiesce.core.basics.Starter;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.EntityTypes;
import org.camunda.bpm.engine.history.UserOperationLogEntry;
import org.camunda.bpm.engine.repository.DeploymentWithDefinitions;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.jspecify.annotations.Nullable;

/** Builds the audit events for deployments, and for what people do in Cockpit, Tasklist, Admin or the REST API. */
final class EngineOperations {

    /** Other sources record these, or they concern only a person's own view. */
    private static final Set<String> OTHER_ENTITIES =
            Set.of(EntityTypes.USER, EntityTypes.GROUP, EntityTypes.GROUP_MEMBERSHIP, EntityTypes.FILTER);

    private static final Set<String> OTHER_OPERATIONS =
            Set.of("Deployment Create", "ProcessInstance Create", "Task Complete", "Task Claim");

    private static final Set<String> REASSIGNMENTS = Set.of("Assign", "Delegate", "Resolve", "SetOwner");

    /** Only the values of these properties are recorded. Others might hold the value of a variable. */
    private static final Set<String> PLAIN_PROPERTIES = Set.of(
            "assignee",
            "candidate",
            "cascade",
            "groupId",
            "nrOfInstances",
            "owner",
            "permissions",
            "resource",
            "resourceId",
            "type",
            "userId");

    private EngineOperations() {}

    /** @param person null if Quiesce deploys from a folder */
    static AuditEvent deployed(
            DeploymentWithDefinitions deployment, @Nullable String person, List<Replacement> replacements) {
        List<ProcessDefinition> processes =
                Objects.requireNonNullElse(deployment.getDeployedProcessDefinitions(), List.of());
        String name = text(deployment.getName());
        Optional<ProcessDefinition> runbook = processes.stream()
                .filter(process -> process.getKey().equals(name))
                .findFirst()
                .or(() -> processes.stream()
                        .filter(ProcessDefinition::isStartableInTasklist)
                        .findFirst());
        String what = runbook.map(its -> "%s, version %d".formatted(its.getKey(), its.getVersion()))
                .orElse("'%s'".formatted(name));
        String text = "Deployed " + what
                + (replacements.isEmpty()
                        ? ""
                        : replacements.stream().map(Replacement::sentence).collect(Collectors.joining(" ", ". ", "")));
        return AuditEvent.of(AuditKind.DEPLOYED, Objects.requireNonNullElse(person, Starter.QUIESCE), text)
                .withRunbook(runbook.map(ProcessDefinition::getKey).orElse(""))
                .with("deployment", deployment.getId())
                .with("name", name)
                .with("source", text(deployment.getSource()))
                .with(
                        "processes",
                        processes.stream()
                                .map(process -> process.getKey() + ":" + process.getVersion())
                                .sorted()
                                .collect(Collectors.joining(", ")));
    }

    /**
     * @param entries the engine's log of one operation, with an entry for each property; not empty
     * @param deploymentName finds the name of a deployment by its id
     */
    static Optional<AuditEvent> toAuditEvent(
            List<UserOperationLogEntry> entries, UnaryOperator<String> deploymentName) {
        UserOperationLogEntry first = entries.get(0);
        if (OTHER_ENTITIES.contains(text(first.getEntityType()))
                || OTHER_OPERATIONS.contains(what(first))
                || takesFreeTask(first)) {
            return Optional.empty();
        }
        AuditEvent event = event(entries, deploymentName)
                .withRun(text(first.getRootProcessInstanceId()))
                .with("operation", what(first))
                .with("taskId", text(first.getTaskId()));
        for (UserOperationLogEntry entry : entries) {
            String property = text(entry.getProperty());
            if (PLAIN_PROPERTIES.contains(property)) {
                String before =
                        Objects.equals(entry.getOrgValue(), entry.getNewValue()) ? "" : text(entry.getOrgValue());
                event = event.with(property, text(entry.getNewValue())).with(property + "Before", before);
            }
        }
        return Optional.of(event);
    }

    /** Whether a person assigns an unassigned task to themselves. Answering does that, so it gets no audit event. */
    private static boolean takesFreeTask(UserOperationLogEntry entry) {
        return what(entry).equals("Task Assign")
                && entry.getOrgValue() == null
                && text(entry.getUserId()).equals(entry.getNewValue());
    }

    private static AuditEvent event(List<UserOperationLogEntry> entries, UnaryOperator<String> deploymentName) {
        UserOperationLogEntry first = entries.get(0);
        String person = text(first.getUserId());
        String entity = text(first.getEntityType());
        if (what(first).equals("Deployment Delete")) {
            String id = text(first.getDeploymentId());
            String text = "Deleted the deployment '%s'".formatted(deploymentName.apply(id));
            return AuditEvent.of(AuditKind.DEPLOYMENT_DELETED, person, text).with("deployment", id);
        }
        if (what(first).equals("ProcessDefinition Delete")) {
            String key = text(first.getProcessDefinitionKey());
            return AuditEvent.of(AuditKind.DEPLOYMENT_DELETED, person, "Deleted a version of " + key)
                    .withRunbook(key)
                    .with("definition", text(first.getProcessDefinitionId()));
        }
        if (entity.equals(EntityTypes.AUTHORIZATION)) {
            // "Create", "Update" or "Delete"
            String text = "%sd an authorization of %s%s on %s %s: %s"
                    .formatted(
                            first.getOperationType(),
                            value(entries, "userId"),
                            value(entries, "groupId"),
                            value(entries, "resource"),
                            value(entries, "resourceId"),
                            value(entries, "permissions"));
            return AuditEvent.of(AuditKind.AUTHORIZATION_CHANGED, person, text);
        }
        if (entity.equals(EntityTypes.IDENTITY_LINK)
                || (entity.equals(EntityTypes.TASK) && REASSIGNMENTS.contains(first.getOperationType()))) {
            return AuditEvent.of(AuditKind.TASK_REASSIGNED, person, "Reassigned a task");
        }
        String text = "Used the engine's operation %s on %s".formatted(first.getOperationType(), entity);
        return AuditEvent.of(AuditKind.ENGINE_OPERATION, person, text)
                .with("definition", text(first.getProcessDefinitionId()));
    }

    private static String value(List<UserOperationLogEntry> entries, String property) {
        return entries.stream()
                .filter(entry -> property.equals(entry.getProperty()))
                .map(entry -> text(entry.getNewValue()))
                .findFirst()
                .orElse("");
    }

    private static String what(UserOperationLogEntry entry) {
        return entry.getEntityType() + " " + entry.getOperationType();
    }

    private static String text(@Nullable String value) {
        return Objects.toString(value, "");
    }
}
