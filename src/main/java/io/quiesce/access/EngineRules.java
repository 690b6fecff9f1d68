package io.quiesce.access;

import io.quiesce.core.basics.Administrators;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.run.lock.ClusterRules;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.CommandChecker;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.cfg.auth.DefaultAuthorizationProvider;
import org.camunda.bpm.engine.impl.cmd.StartProcessInstanceAtActivitiesCmd;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.identity.Authentication;
import org.camunda.bpm.engine.impl.identity.IdentityOperationResult;
import org.camunda.bpm.engine.impl.identity.WritableIdentityProvider;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.interceptor.CommandInterceptor;
import org.camunda.bpm.engine.impl.interceptor.Session;
import org.camunda.bpm.engine.impl.interceptor.SessionFactory;
import org.camunda.bpm.engine.impl.persistence.entity.AuthorizationEntity;
import org.camunda.bpm.engine.impl.persistence.entity.UserEntity;
import org.camunda.bpm.engine.repository.Deployment;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Rules that the engine's rights cannot express.
 *
 * <ul>
 *   <li>The right to work on a task does not include reassigning it or writing its variables directly.
 *   <li>A user who deploys may not delete the deployment, which would delete runs and their history with it.
 *   <li>Only administrators may start a runbook in the middle, which could skip the approval.
 *   <li>The groups of a cluster narrow the rights to change its runs, but not to read them: see {@link ClusterChecks}.
 *   <li>Nobody changes a user, a group or a membership without an event in the audit log.
 * </ul>
 */
public final class EngineRules extends AbstractProcessEnginePlugin {

    private final Supplier<ClusterRules> rules;
    private final Supplier<AuditLog> audit;

    public EngineRules(Supplier<ClusterRules> rules, Supplier<AuditLog> audit) {
        this.rules = rules;
        this.audit = audit;
    }

    @Override
    public void preInit(ProcessEngineConfigurationImpl engine) {
        engine.setDefaultUserPermissionNameForTask(Permissions.TASK_WORK.getName());
        engine.setResourceAuthorizationProvider(new DeployersMayOnlyRead());
        engine.setCustomPreCommandInterceptorsTxRequired(
                withStartCheck(engine.getCustomPreCommandInterceptorsTxRequired(), engine));
        engine.setCustomPreCommandInterceptorsTxRequiresNew(
                withStartCheck(engine.getCustomPreCommandInterceptorsTxRequiresNew(), engine));
    }

    @Override
    public void postInit(ProcessEngineConfigurationImpl engine) {
        // after the engine's own checkers, so that a missing role is named first
        ClusterChecks checks = new ClusterChecks(rules, EngineRules::callersGroups);
        engine.getCommandCheckers().add((CommandChecker) Proxy.newProxyInstance(
                CommandChecker.class.getClassLoader(), new Class<?>[] {CommandChecker.class}, checks));
        engine.getSessionFactories()
                .computeIfPresent(
                        WritableIdentityProvider.class, (type, providers) -> new RecordedProviders(providers));
    }

    private static Optional<List<String>> callersGroups() {
        return Optional.ofNullable(Context.getCommandContext())
                .filter(CommandContext::isAuthorizationCheckEnabled)
                .map(CommandContext::getAuthentication)
                .map(person -> Objects.requireNonNullElse(person.getGroupIds(), List.<String>of()));
    }

    @SuppressWarnings("NullAway") // the engine's lists are null until somebody sets them
    private static List<CommandInterceptor> withStartCheck(
            List<CommandInterceptor> others, ProcessEngineConfigurationImpl engine) {
        List<CommandInterceptor> interceptors = others == null ? new ArrayList<>() : new ArrayList<>(others);
        interceptors.add(new StartsAtTheBeginning(engine));
        return interceptors;
    }

    static boolean isAdministrator(Authentication person) {
        List<String> groups = Objects.requireNonNullElse(person.getGroupIds(), List.of());
        return Administrators.isAdministrator(groups);
    }

    /** Wraps the provider through which every change passes, with or without a login, in the engine's transaction. */
    private final class RecordedProviders implements SessionFactory {

        private final SessionFactory providers;

        RecordedProviders(SessionFactory providers) {
            this.providers = providers;
        }

        @Override
        public Class<?> getSessionType() {
            return WritableIdentityProvider.class;
        }

        @Override
        public Session openSession() {
            Session provider = providers.openSession();
            return (Session) Proxy.newProxyInstance(
                    getSessionType().getClassLoader(),
                    new Class<?>[] {getSessionType()},
                    (proxy, method, values) -> call(provider, method, values == null ? new Object[0] : values));
        }

        private @Nullable Object call(Session provider, Method method, Object[] values) {
            boolean setsPassword = values.length > 0 && values[0] instanceof UserEntity user && user.hasNewPassword();
            Object result = ReflectionUtils.invokeMethod(method, provider, values);
            if (result instanceof IdentityOperationResult done
                    && !IdentityOperationResult.OPERATION_NONE.equals(done.getOperation())) {
                String person = Context.getCommandContext().getAuthenticatedUserId();
                boolean isNew = IdentityOperationResult.OPERATION_CREATE.equals(done.getOperation());
                (person == null ? IdentityChanges.BY_QUIESCE : new IdentityChanges(person))
                        .toAuditEvent(method.getName(), values, isNew, setsPassword)
                        .ifPresent(event -> audit.get().record(event));
            }
            return result;
        }
    }

    private static final class DeployersMayOnlyRead extends DefaultAuthorizationProvider {

        @Override
        public AuthorizationEntity[] newDeployment(Deployment deployment) {
            AuthorizationEntity[] grants = super.newDeployment(deployment);
            for (AuthorizationEntity grant : Optional.ofNullable(grants).orElse(new AuthorizationEntity[0])) {
                grant.removePermission(Permissions.DELETE);
            }
            return grants;
        }
    }

    private static final class StartsAtTheBeginning extends CommandInterceptor {

        private final ProcessEngineConfigurationImpl engine;

        StartsAtTheBeginning(ProcessEngineConfigurationImpl engine) {
            this.engine = engine;
        }

        @Override
        public <T> T execute(Command<T> command) {
            if (command instanceof StartProcessInstanceAtActivitiesCmd) {
                Authentication person = engine.getIdentityService().getCurrentAuthentication();
                if (person != null && !isAdministrator(person)) {
                    throw new AuthorizationException(
                            person.getUserId(),
                            Permissions.UPDATE.getName(),
                            Resources.PROCESS_INSTANCE.resourceName(),
                            "a run that does not start at its beginning");
                }
            }
            return next.execute(command);
        }
    }
}
