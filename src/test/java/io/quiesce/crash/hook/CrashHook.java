package io.quiesce.crash.hook;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.TranscribingRunner;
import io.quiesce.run.execution.RunnerChain;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javax.sql.DataSource;
import org.apache.commons.codec.digest.DigestUtils;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.camunda.bpm.engine.impl.cfg.TransactionState;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Wraps every step, every delegate and the {@code wire} bean, and tells {@link Reaper} where each run is. */
@AutoConfiguration
public class CrashHook {

    private static final String NONE = "none";

    @Bean
    static BeanPostProcessor watched(ObjectProvider<DataSource> database) {
        Reaper reaper = Reaper.fromProperties();
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (name.equals("stepRunner")) {
                    watchSteps(bean, reaper, database);
                }
                if (bean instanceof JavaDelegate delegate) {
                    return new WatchedDelegate(delegate, reaper, database);
                }
                return name.equals("wire") ? new WatchedWire((CommandRunner) bean, reaper) : bean;
            }
        };
    }

    /** Only the runner gets wrapped steps and guards. Other beans need one by its class, or by its further interfaces. */
    private static void watchSteps(Object runner, Reaper reaper, ObjectProvider<DataSource> database) {
        DirectFieldAccessor fields = new DirectFieldAccessor(runner);
        Object beans = fields.getPropertyValue("beans");
        Object watching = Proxy.newProxyInstance(
                CrashHook.class.getClassLoader(), new Class<?>[] {BeanFactory.class}, (proxy, method, arguments) -> {
                    Object bean = method.invoke(beans, arguments);
                    return bean instanceof Step step ? new WatchedStep(step, reaper, database) : bean;
                });
        fields.setPropertyValue("beans", watching);
        RunnerChain chain = (RunnerChain) Objects.requireNonNull(fields.getPropertyValue("chain"));
        fields.setPropertyValue("chain", new RunnerChain() {
            @Override
            public TranscribingRunner recorded(Origin origin, BooleanSupplier ownsStep) {
                return chain.recorded(origin, ownsStep);
            }

            @Override
            public Outcome runGated(Run recorded, Step step, Function<Run, Outcome> round) {
                return chain.runGated(recorded, unwrapped(step), round);
            }
        });
    }

    /** The gate tells steps apart by their class. */
    private static Step unwrapped(Step step) {
        return step instanceof WatchedStep watched ? watched.step() : step;
    }

    /** Returns the start of the run's command ids, up to the dot. */
    private static String runKey(String runId) {
        return DigestUtils.sha256Hex(runId).substring(0, 10);
    }

    private static String text(ObjectProvider<DataSource> database, String sql, Object... values) {
        return JdbcClient.create(database.getObject())
                .sql(sql)
                .params(values)
                .query(String.class)
                .optional()
                .orElse(NONE);
    }

    private static String runbook(ObjectProvider<DataSource> database, String runId) {
        return text(database, "select PROC_DEF_KEY_ from ACT_HI_PROCINST where ID_ = ?", runId);
    }

    private record WatchedStep(Step step, Reaper reaper, ObjectProvider<DataSource> database) implements Step {
        @Override
        public Outcome run(Run context) {
            String run = runKey(context.id());
            String process = text(
                    database,
                    "select runbook from work where root_id = ? and step = ? and state = 'RUNNING'",
                    context.id(),
                    context.step());
            String name = runbook(database, context.id()) + "/" + process + "/" + context.step();
            reaper.begins(run, name);
            Outcome outcome = step.run(context);
            // a step that will be polled again has not ended
            if (!(outcome instanceof Outcome.Again)) {
                reaper.ended(run, name);
            }
            return outcome;
        }

        @Override
        public String name() {
            return step.name();
        }

        @Override
        public boolean handlesOrphanedJobs() {
            return step.handlesOrphanedJobs();
        }
    }

    /** A delegate runs in the engine's transaction: its middle is before the commit, its end after it. */
    private record WatchedDelegate(JavaDelegate delegate, Reaper reaper, ObjectProvider<DataSource> database)
            implements JavaDelegate {
        @Override
        public void execute(DelegateExecution execution) throws Exception {
            ExecutionEntity entity = (ExecutionEntity) execution;
            String process = entity.getProcessDefinition().getKey();
            String root = entity.getRootProcessInstanceId();
            // the row of a run that is just being started is not there yet
            String runbook = root.equals(entity.getProcessInstanceId()) ? process : runbook(database, root);
            String run = runKey(root);
            String name = runbook + "/" + process + "/" + entity.getActivityId();
            reaper.begins(run, name);
            delegate.execute(execution);
            reaper.inTheMiddle(name);
            Context.getCommandContext()
                    .getTransactionContext()
                    .addTransactionListener(TransactionState.COMMITTED, committed -> reaper.ended(run, name));
        }
    }

    private record WatchedWire(CommandRunner wire, Reaper reaper) implements CommandRunner {

        private static String runKeyIn(String id) {
            return id.substring(0, Math.max(0, id.indexOf('.')));
        }

        @Override
        public CommandResult run(Target target, Command command) {
            String run = runKeyIn(command.id());
            reaper.sends(run, command.kind());
            return wire.run(target, command);
        }

        @Override
        public void forget(Target target, String id) {
            wire.forget(target, id);
        }

        @Override
        public CommandResult stop(Target target, String idPrefix) {
            String run = runKeyIn(idPrefix);
            reaper.sends(run, Command.Kind.ACT);
            return wire.stop(target, idPrefix);
        }
    }
}
