package io.quiesce.runbooks;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.RefusedAttempts;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.deploy.DeploymentCheck;
import io.quiesce.runbooks.deploy.EngineFiles;
import io.quiesce.runbooks.deploy.StartForms;
import io.quiesce.runbooks.deploy.UploadDuplicates;
import io.quiesce.runbooks.deploy.VersionHistory;
import io.quiesce.runbooks.questions.AnsweredForms;
import io.quiesce.runbooks.questions.AnsweredTasks;
import io.quiesce.runbooks.questions.Respondent;
import io.quiesce.runbooks.questions.TaskVariableOverrides;
import io.quiesce.runbooks.refusals.RefusalInterceptor;
import io.quiesce.runbooks.refusals.TextLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.jobexecutor.TimerStartEventJobHandler;
import org.camunda.bpm.engine.impl.persistence.entity.DeploymentEntity;
import org.camunda.bpm.engine.repository.DeploymentHandlerFactory;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Registers this package's deployers, parse listener, services and command interceptors with the engine. */
@Component
final class RunbookPlugin extends AbstractProcessEnginePlugin {

    private final RunbookParseListener listener;
    private final DeploymentCheck check;
    private final StartForms startForms;
    private final StepCatalogue steps;
    private final TaskVariableOverrides force;
    private final RefusedAttempts attempts;
    private final Transcript transcript;
    private final JdbcClient jdbc;
    private final VersionHistory history;

    RunbookPlugin(
            RunbookParseListener listener,
            DeploymentCheck check,
            StartForms startForms,
            StepCatalogue steps,
            TaskVariableOverrides force,
            RefusedAttempts attempts,
            Transcript transcript,
            JdbcClient jdbc,
            VersionHistory history) {
        this.listener = listener;
        this.check = check;
        this.startForms = startForms;
        this.steps = steps;
        this.force = force;
        this.attempts = attempts;
        this.transcript = transcript;
        this.jdbc = jdbc;
        this.history = history;
    }

    @Override
    public void preInit(ProcessEngineConfigurationImpl engine) {
        engine.setCustomPostBPMNParseListeners(joined(engine.getCustomPostBPMNParseListeners(), List.of(listener)));
        engine.setCustomPreDeployers(
                joined(engine.getCustomPreDeployers(), List.of(this::checkDeployment, new EngineFiles(), startForms)));
        engine.setTaskService(new AnsweredTasks(force, transcript, steps.variables()));
        engine.setFormService(new AnsweredForms(force, transcript, steps.variables()));

        engine.setCustomJobHandlers(joined(engine.getCustomJobHandlers(), List.of(new TimerStart(engine))));
        // the first interceptor sees the refusals of all others
        engine.setCustomPreCommandInterceptorsTxRequired(joined(
                List.of(new RefusalInterceptor(engine, attempts)), engine.getCustomPreCommandInterceptorsTxRequired()));
        // unlike pre-command interceptors, these run within the engine's transaction
        engine.setCustomPostCommandInterceptorsTxRequired(
                joined(engine.getCustomPostCommandInterceptorsTxRequired(), List.of(new TextLimits(jdbc))));
    }

    @Override
    public void postInit(ProcessEngineConfigurationImpl engine) {
        DeploymentHandlerFactory standard = engine.getDeploymentHandlerFactory();
        engine.setDeploymentHandlerFactory(running -> isUpload()
                ? new UploadDuplicates(standard.buildDeploymentHandler(running), history, startForms)
                : standard.buildDeploymentHandler(running));
    }

    private void checkDeployment(DeploymentEntity deployment) {
        if (deployment.isNew() && isUpload()) {
            check.deployUpload(deployment, history::findOwnFiles);
        } else {
            check.deploy(deployment);
        }
    }

    /** Quiesce deploys its folders without a login. */
    private static boolean isUpload() {
        return Context.getCommandContext().getAuthenticatedUserId() != null;
    }

    /**
     * Replaces the engine's handler of timer start events. The run starts in a transaction of its own, so that a refusal
     * undoes only the start. The timer's job then ends normally, and the next one is scheduled.
     */
    private final class TimerStart extends TimerStartEventJobHandler {

        private final ProcessEngineConfigurationImpl engine;

        TimerStart(ProcessEngineConfigurationImpl engine) {
            this.engine = engine;
        }

        @Override
        protected void startProcessInstance(CommandContext job, String tenantId, ProcessDefinition runbook) {
            Command<String> start = context -> context.runWithoutAuthorization(() -> {
                super.startProcessInstance(context, tenantId, runbook);
                return runbook.getId();
            });
            try {
                new Respondent(Starter.TIMER, List.of())
                        .impersonate(
                                engine.getIdentityService(),
                                () -> engine.getCommandExecutorTxRequiresNew().execute(start));
            } catch (RuntimeException problem) {
                RequestRefused refusal = RequestRefused.findInCauses(problem).orElseThrow(() -> problem);
                String request = refusal.attempt().request().isEmpty()
                        ? Objects.requireNonNullElse(runbook.getName(), runbook.getKey())
                        : refusal.attempt().request();
                String why = request + ": " + refusal.getMessage();
                attempts.save(Optional.empty(), refusal.attempt().cluster(), Starter.TIMER, why, why);
            }
        }
    }

    /** The engine's lists are null until a plugin sets them. Later plugins add to the result. */
    private static <T> List<T> joined(@Nullable List<T> first, @Nullable List<T> second) {
        List<T> both = new ArrayList<>(first == null ? List.of() : first);
        both.addAll(second == null ? List.of() : second);
        return both;
    }
}
