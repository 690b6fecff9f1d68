package io.quiesce.runbooks;

import io.quiesce.transcript.RefusedAttempts;
import io.quiesce.transcript.Transcript;
import java.util.ArrayList;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Registers this package's deployers, parse listener, services and command interceptors with the engine. */
@Component
final class RunbookPlugin extends AbstractProcessEnginePlugin {

    private final RunbookParseListener listener;
    private final DeploymentCheck check;
    private final EngineFiles files;
    private final StartForms startForms;
    private final ObjectProvider<KeptForce> force;
    private final ObjectProvider<RefusedAttempts> attempts;
    private final ObjectProvider<Transcript> transcript;
    private final ObjectProvider<JdbcClient> jdbc;

    RunbookPlugin(
            RunbookParseListener listener,
            DeploymentCheck check,
            EngineFiles files,
            StartForms startForms,
            ObjectProvider<KeptForce> force,
            ObjectProvider<RefusedAttempts> attempts,
            ObjectProvider<Transcript> transcript,
            ObjectProvider<JdbcClient> jdbc) {
        this.listener = listener;
        this.check = check;
        this.files = files;
        this.startForms = startForms;
        this.force = force;
        this.attempts = attempts;
        this.transcript = transcript;
        this.jdbc = jdbc;
    }

    @Override
    public void preInit(ProcessEngineConfigurationImpl configuration) {
        if (configuration.getCustomPostBPMNParseListeners() == null) {
            configuration.setCustomPostBPMNParseListeners(new ArrayList<>());
        }
        configuration.getCustomPostBPMNParseListeners().add(listener);
        if (configuration.getCustomPreDeployers() == null) {
            configuration.setCustomPreDeployers(new ArrayList<>());
        }
        configuration.getCustomPreDeployers().add(check);
        configuration.getCustomPreDeployers().add(files);
        configuration.getCustomPreDeployers().add(startForms);
        configuration.setTaskService(new AnsweredTasks(force::getObject, transcript::getObject));
        configuration.setFormService(new AnsweredForms(force::getObject, transcript::getObject));
        configuration.setRepositoryService(new ToldDeletions());
        if (configuration.getCustomPreCommandInterceptorsTxRequired() == null) {
            configuration.setCustomPreCommandInterceptorsTxRequired(new ArrayList<>());
        }
        // the first interceptor sees the refusals of all others
        configuration
                .getCustomPreCommandInterceptorsTxRequired()
                .add(0, new Refusals(configuration, attempts::getObject));
        // unlike pre-command interceptors, these run within the engine's transaction
        if (configuration.getCustomPostCommandInterceptorsTxRequired() == null) {
            configuration.setCustomPostCommandInterceptorsTxRequired(new ArrayList<>());
        }
        configuration.getCustomPostCommandInterceptorsTxRequired().add(new TextLimits(jdbc::getObject));
    }
}
