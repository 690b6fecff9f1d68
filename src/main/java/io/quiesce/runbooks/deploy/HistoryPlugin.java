package io.quiesce.runbooks.deploy;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.run.row.RunRows;
import io.quiesce.runbooks.deploy.ReleasedEdits.Origin;
import io.quiesce.runbooks.files.FileText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.camunda.bpm.engine.history.UserOperationLogEntry;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.cmd.DeleteHistoricProcessInstancesCmd;
import org.camunda.bpm.engine.impl.cmd.DeleteHistoricTaskInstanceCmd;
import org.camunda.bpm.engine.impl.cmd.DeleteHistoricVariableInstanceCmd;
import org.camunda.bpm.engine.impl.cmd.DeleteHistoricVariableInstancesByProcessInstanceIdCmd;
import org.camunda.bpm.engine.impl.cmd.DeleteUserOperationLogEntryCmd;
import org.camunda.bpm.engine.impl.cmd.HistoryCleanupCmd;
import org.camunda.bpm.engine.impl.cmd.batch.DeleteHistoricProcessInstancesBatchCmd;
import org.camunda.bpm.engine.impl.cmd.batch.removaltime.SetRemovalTimeToHistoricProcessInstancesCmd;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.history.event.HistoricProcessInstanceEventEntity;
import org.camunda.bpm.engine.impl.history.event.HistoryEvent;
import org.camunda.bpm.engine.impl.history.handler.HistoryEventHandler;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandInterceptor;
import org.camunda.bpm.engine.impl.interceptor.Session;
import org.camunda.bpm.engine.impl.interceptor.SessionFactory;
import org.camunda.bpm.engine.impl.persistence.entity.DeploymentEntity;
import org.camunda.bpm.engine.impl.persistence.entity.HistoricProcessInstanceManager;
import org.camunda.bpm.engine.repository.DeploymentWithDefinitions;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Keeps the engine's history in step with our evidence, because the record of a run is read from both. Nobody deletes
 * history directly, and the engine's own clean-up is off. History that goes with a deployment or a definition is
 * recorded in {@link DeletedHistory}. Deployments and the operations of people also go into the audit log,
 * and each change of a run into {@link RunRows}.
 */
@Component
final class HistoryPlugin extends AbstractProcessEnginePlugin {

    private static final Set<Class<?>> DELETING_COMMANDS = Set.of(
            DeleteHistoricProcessInstancesCmd.class,
            DeleteHistoricProcessInstancesBatchCmd.class,
            DeleteHistoricTaskInstanceCmd.class,
            DeleteHistoricVariableInstanceCmd.class,
            DeleteHistoricVariableInstancesByProcessInstanceIdCmd.class,
            DeleteUserOperationLogEntryCmd.class,
            HistoryCleanupCmd.class,
            SetRemovalTimeToHistoricProcessInstancesCmd.class);

    private final DeletedHistory deleted;
    private final AuditLog audit;
    private final RunRows runs;
    private final ObjectProvider<ReleasedEdits> released;

    HistoryPlugin(DeletedHistory deleted, AuditLog audit, RunRows runs, ObjectProvider<ReleasedEdits> released) {
        this.deleted = deleted;
        this.audit = audit;
        this.runs = runs;
        this.released = released;
    }

    @Override
    public void preInit(ProcessEngineConfigurationImpl engine) {
        engine.setHistoryCleanupEnabled(false);
        engine.setCustomPostCommandInterceptorsTxRequired(
                joined(engine.getCustomPostCommandInterceptorsTxRequired(), new RefuseDeletion()));
        engine.setCustomSessionFactories(joined(engine.getCustomSessionFactories(), new RecordDeletion()));
        engine.setCustomPostDeployers(joined(engine.getCustomPostDeployers(), this::recordDeployment));
    }

    @Override
    public void postInit(ProcessEngineConfigurationImpl engine) {
        engine.setHistoryEventHandler(new RecordOperations(engine.getHistoryEventHandler()));
    }

    /** The engine also calls its deployers when it reloads an old deployment. */
    private void recordDeployment(DeploymentEntity deployment) {
        if (deployment.isNew()) {
            String person = Context.getCommandContext().getAuthenticatedUserId();
            Map<String, FileText> files = new TreeMap<>();
            deployment.getResources().forEach((name, file) -> files.put(name, FileText.of(file.getBytes())));
            List<Replacement> replacements =
                    new NewDeployment(deployment, new RunbookContent(files), person).protect(released.getObject());
            audit.record(EngineOperations.deployed(deployment, person, replacements));
        }
    }

    private static <T> List<T> joined(@Nullable List<T> present, T added) {
        List<T> all = new ArrayList<>(Objects.requireNonNullElse(present, List.of()));
        all.add(added);
        return all;
    }

    /** Refuses to delete history for a logged-in user. Quiesce's own retention runs without a login, and so passes. */
    private static final class RefuseDeletion extends CommandInterceptor {
        @Override
        public <T> T execute(Command<T> command) {
            if (DELETING_COMMANDS.contains(command.getClass())
                    && Context.getCommandContext().getAuthenticatedUserId() != null) {
                throw RequestRefused.notAllowed(
                        "The engine's history is part of the record of a run, and cannot be deleted on its own. To"
                                + " remove old runs whole, set quiesce.runs.keep-for.");
            }
            return next.execute(command);
        }
    }

    /** Wraps the engine's own handler, because an added one would get the entries of an operation one by one. */
    private final class RecordOperations implements HistoryEventHandler {

        private final HistoryEventHandler history;

        RecordOperations(HistoryEventHandler history) {
            this.history = history;
        }

        @Override
        public void handleEvent(HistoryEvent event) {
            history.handleEvent(event);
            noteRun(event);
        }

        @Override
        public void handleEvents(List<HistoryEvent> events) {
            history.handleEvents(events);
            events.forEach(this::noteRun);
            List<UserOperationLogEntry> operation = events.stream()
                    .filter(UserOperationLogEntry.class::isInstance)
                    .map(UserOperationLogEntry.class::cast)
                    .toList();
            if (!operation.isEmpty()) {
                EngineOperations.toAuditEvent(operation, this::deploymentName).ifPresent(event -> audit.record(event));
            }
        }

        /** The engine fires an event for each start, lock, migration and end, even if listeners are skipped. */
        private void noteRun(HistoryEvent event) {
            if (event instanceof HistoricProcessInstanceEventEntity instance
                    && instance.getProcessInstanceId().equals(instance.getRootProcessInstanceId())) {
                runs.markChanged(instance.getProcessInstanceId());
            }
        }

        private String deploymentName(String id) {
            DeploymentEntity found =
                    Context.getCommandContext().getDeploymentManager().findDeploymentById(id);
            return found == null || found.getName() == null ? id : found.getName();
        }
    }

    /** Replaces the manager through which every cascading deletion passes. */
    private final class RecordDeletion implements SessionFactory {
        @Override
        public Class<?> getSessionType() {
            return HistoricProcessInstanceManager.class;
        }

        @Override
        public Session openSession() {
            return new HistoricProcessInstanceManager() {
                @Override
                public void deleteHistoricProcessInstanceByIds(List<String> instanceIds) {
                    String person =
                            Objects.requireNonNullElse(getCommandContext().getAuthenticatedUserId(), "");
                    instanceIds.forEach(id -> deleted.record(id, person));
                    instanceIds.forEach(runs::markChanged);
                    super.deleteHistoricProcessInstanceByIds(instanceIds);
                }
            };
        }
    }

    /**
     * A deployment that the engine has parsed, but not yet written.
     *
     * @param person null if Quiesce deploys from a folder
     */
    private record NewDeployment(
            DeploymentWithDefinitions deployment,
            RunbookContent content,
            @Nullable String person) {

        /** Returns those of its versions that now wait for a release, because they replace a released edit. */
        List<Replacement> protect(ReleasedEdits released) {
            return Objects.requireNonNullElse(deployment.getDeployedProcessDefinitions(), List.<ProcessDefinition>of())
                    .stream()
                    .flatMap(version -> released.protect(version, content, origin(version)).stream())
                    .toList();
        }

        /** A folder's deployment is named after its runbook. */
        private Origin origin(ProcessDefinition version) {
            if (person != null) {
                return Origin.EDITOR;
            }
            if (!version.getKey().equals(deployment.getName())) {
                return Origin.CALLER;
            }
            return DeploymentSource.SHIPPED.sourceName().equals(deployment.getSource())
                    ? Origin.UPGRADE
                    : Origin.EDITOR;
        }
    }
}
