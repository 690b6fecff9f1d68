package io.quiesce.runbooks;

import io.quiesce.execution.catalogue.StepCatalogue;
import io.quiesce.runbooks.deploy.DeploymentCheck;
import io.quiesce.runbooks.deploy.EngineFiles;
import io.quiesce.runbooks.deploy.StartForms;
import io.quiesce.runbooks.questions.KeptForce;
import io.quiesce.runbooks.refusals.RefusalInterceptor;
import io.quiesce.runbooks.refusals.TextLimits;
import io.quiesce.runbooks.tasks.AnsweredForms;
import io.quiesce.runbooks.tasks.AnsweredTasks;
import io.quiesce.transcript.RefusedAttempts;
import io.quiesce.transcript.Transcript;
import java.util.ArrayList;
import java.util.List;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Registers this package's deployers, parse listener, services and command interceptors with the engine. */
@Component
final class RunbookPlugin extends AbstractProcessEnginePlugin {

    private final RunbookParseListener listener;
    private final DeploymentCheck check;
    private final StartForms startForms;
    private final StepCatalogue steps;
    private final ObjectProvider<KeptForce> force;
    private final ObjectProvider<RefusedAttempts> attempts;
    private final ObjectProvider<Transcript> transcript;
    private final ObjectProvider<JdbcClient> jdbc;

    RunbookPlugin(
            RunbookParseListener listener,
            DeploymentCheck check,
            StartForms startForms,
            StepCatalogue steps,
            ObjectProvider<KeptForce> force,
            ObjectProvider<RefusedAttempts> attempts,
            ObjectProvider<Transcript> transcript,
            ObjectProvider<JdbcClient> jdbc) {
        this.listener = listener;
        this.check = check;
        this.startForms = startForms;
        this.steps = steps;
        this.force = force;
        this.attempts = attempts;
        this.transcript = transcript;
        this.jdbc = jdbc;
    }

    @Override
    public void preInit(ProcessEngineConfigurationImpl engine) {
        engine.setCustomPostBPMNParseListeners(joined(engine.getCustomPostBPMNParseListeners(), List.of(listener)));
        engine.setCustomPreDeployers(
                joined(engine.getCustomPreDeployers(), List.of(check, new EngineFiles(), startForms)));
        engine.setTaskService(new AnsweredTasks(force::getObject, transcript::getObject, steps.variables()));
        engine.setFormService(new AnsweredForms(force::getObject, transcript::getObject, steps.variables()));

        // the first interceptor sees the refusals of all others
        engine.setCustomPreCommandInterceptorsTxRequired(joined(
                List.of(new RefusalInterceptor(engine, attempts::getObject)),
                engine.getCustomPreCommandInterceptorsTxRequired()));
        // unlike pre-command interceptors, these run within the engine's transaction
        engine.setCustomPostCommandInterceptorsTxRequired(
                joined(engine.getCustomPostCommandInterceptorsTxRequired(), List.of(new TextLimits(jdbc::getObject))));
    }

    /** The engine's lists are null until a plugin sets them. Later plugins add to the result. */
    private static <T> List<T> joined(@Nullable List<T> first, @Nullable List<T> second) {
        List<T> both = new ArrayList<>(first == null ? List.of() : first);
        both.addAll(second == null ? List.of() : second);
        return both;
    }
}
