package io.quiesce.runbooks;

import io.quiesce.transcript.RefusedAttempts;
import java.util.function.Supplier;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.identity.Authentication;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.interceptor.CommandInterceptor;
import org.camunda.bpm.engine.impl.persistence.entity.HistoricProcessInstanceEntity;
import org.camunda.bpm.engine.impl.persistence.entity.HistoricTaskInstanceEntity;
import org.camunda.bpm.engine.rest.exception.RestException;
import org.jspecify.annotations.Nullable;

/**
 * Intercepts the engine commands of people, and records each refused attempt. Passes on the message of the step or rule
 * that refused, which the engine would bury in its own exceptions.
 */
final class Refusals extends CommandInterceptor {

    private final ProcessEngineConfigurationImpl engine;
    private final Supplier<RefusedAttempts> attempts;

    Refusals(ProcessEngineConfigurationImpl engine, Supplier<RefusedAttempts> attempts) {
        this.engine = engine;
        this.attempts = attempts;
    }

    @Override
    public <T> T execute(Command<T> command) {
        Authentication person = engine.getIdentityService().getCurrentAuthentication();
        boolean within = Context.getCommandContext() != null;
        if (within || person == null || person.getUserId() == null) {
            return next.execute(command);
        }
        try {
            return next.execute(command);
        } catch (RuntimeException problem) {
            Attempt.of(problem).ifPresent(attempt -> keep(attempt, person.getUserId(), problem));
            throw ForWhoeverAsked.among(problem)
                    .<RuntimeException>map(refusal -> told(refusal, problem))
                    .orElse(problem);
        }
    }

    private static RuntimeException told(ForWhoeverAsked refusal, RuntimeException problem) {
        return refusal == problem && problem instanceof RestException ? problem : new RequestRefused(refusal, problem);
    }

    /** Never throws: the person must learn the reason even if the database cannot store the attempt. */
    private void keep(Attempt attempt, String person, RuntimeException problem) {
        try {
            attempts.get().keep(run(attempt), person, attempt.why());
        } catch (RuntimeException unwritten) {
            problem.addSuppressed(unwritten);
        }
    }

    private String run(Attempt attempt) {
        @Nullable
        String run =
                switch (attempt.thing()) {
                    case RUN -> attempt.id();
                    case TASK -> read(context -> rootOfTask(context, attempt.id()));
                    case PROCESS_INSTANCE -> read(context -> rootOfInstance(context, attempt.id()));
                    case OTHER -> "";
                };
        return run == null ? "" : run;
    }

    private <T> T read(Command<T> look) {
        return next.execute(context -> context.runWithoutAuthorization(() -> look.execute(context)));
    }

    private static @Nullable String rootOfTask(CommandContext context, String id) {
        HistoricTaskInstanceEntity task =
                context.getHistoricTaskInstanceManager().findHistoricTaskInstanceById(id);
        return task == null ? null : task.getRootProcessInstanceId();
    }

    private static @Nullable String rootOfInstance(CommandContext context, String id) {
        HistoricProcessInstanceEntity instance =
                context.getHistoricProcessInstanceManager().findHistoricProcessInstance(id);
        return instance == null ? null : instance.getRootProcessInstanceId();
    }
}
