package io.quiesce.runbooks.refusals;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.core.refusal.RequestRefused.Attempt;
import io.quiesce.record.transcript.RefusedAttempts;
import java.util.Optional;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.history.event.HistoryEvent;
import org.camunda.bpm.engine.impl.identity.Authentication;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandInterceptor;

/**
 * Intercepts the engine commands of people, and records each refused attempt, unless only a read permission was
 * missing. Passes on the message of the step or rule that refused, which the engine would bury in its own exceptions.
 */
public final class RefusalInterceptor extends CommandInterceptor {

    private final ProcessEngineConfigurationImpl engine;
    private final RefusedAttempts attempts;

    public RefusalInterceptor(ProcessEngineConfigurationImpl engine, RefusedAttempts attempts) {
        this.engine = engine;
        this.attempts = attempts;
    }

    @Override
    public <T> T execute(Command<T> command) {
        Authentication person = engine.getIdentityService().getCurrentAuthentication();
        boolean isNested = Context.getCommandContext() != null;
        if (isNested || person == null || person.getUserId() == null) {
            return next.execute(command);
        }
        try {
            return next.execute(command);
        } catch (RuntimeException problem) {
            RefusedRequest.of(problem).ifPresent(attempt -> keep(attempt, person.getUserId(), problem));
            throw RequestRefused.findInCauses(problem)
                    .<RuntimeException>map(RequestRefused::asRecorded)
                    .orElse(problem);
        }
    }

    /** Never throws: the person must learn the reason even if the database cannot store the attempt. */
    private void keep(RefusedRequest attempt, String person, RuntimeException problem) {
        try {
            Optional<Attempt> refusal = RequestRefused.findInCauses(problem).map(RequestRefused::attempt);
            String brief =
                    refusal.map(Attempt::brief).filter(text -> !text.isEmpty()).orElse(attempt.why());
            attempts.save(run(attempt), refusal.map(Attempt::cluster).orElse(""), person, attempt.why(), brief);
        } catch (RuntimeException unwritten) {
            problem.addSuppressed(unwritten);
        }
    }

    private Optional<String> run(RefusedRequest attempt) {
        String id = attempt.id();
        return switch (attempt.target()) {
            case RUN -> id.isEmpty() ? Optional.empty() : Optional.of(id);
            case TASK ->
                rootOf(context -> context.getHistoricTaskInstanceManager().findHistoricTaskInstanceById(id));
            case PROCESS_INSTANCE ->
                rootOf(context -> context.getHistoricProcessInstanceManager().findHistoricProcessInstance(id));
            case OTHER -> Optional.empty();
        };
    }

    private Optional<String> rootOf(Command<HistoryEvent> lookUp) {
        HistoryEvent event = next.execute(context -> context.runWithoutAuthorization(() -> lookUp.execute(context)));
        return Optional.ofNullable(event).map(HistoryEvent::getRootProcessInstanceId);
    }
}
