package io.quiesce.access;

import io.quiesce.approval.ClusterRules;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.authorization.Groups;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.CommandChecker;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.cfg.auth.DefaultAuthorizationProvider;
import org.camunda.bpm.engine.impl.cmd.StartProcessInstanceAtActivitiesCmd;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.identity.Authentication;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.interceptor.CommandInterceptor;
import org.camunda.bpm.engine.impl.persistence.entity.AuthorizationEntity;
import org.camunda.bpm.engine.repository.Deployment;

/**
 * Rules that the engine's rights cannot express.
 *
 * <ul>
 *   <li>The right to work on a task does not include reassigning it or writing its variables directly.
 *   <li>A user who deploys may not delete the deployment, which would delete runs and their history with it.
 *   <li>Only administrators may start a runbook in the middle, which could skip the approval.
 *   <li>The groups of a cluster narrow all rights on its runs: see {@link ClusterChecks}.
 * </ul>
 */
public final class EngineRules extends AbstractProcessEnginePlugin {

    private final Supplier<ClusterRules> rules;

    public EngineRules(Supplier<ClusterRules> rules) {
        this.rules = rules;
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

    /** Comes after the engine's own checkers, so that a missing role is named first. */
    @Override
    public void postInit(ProcessEngineConfigurationImpl engine) {
        ClusterChecks checks = new ClusterChecks(rules, EngineRules::callersGroups);
        engine.getCommandCheckers().add((CommandChecker) Proxy.newProxyInstance(
                CommandChecker.class.getClassLoader(), new Class<?>[] {CommandChecker.class}, checks));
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
        return groups.contains(WorkGroup.ADMINISTRATOR.id()) || groups.contains(Groups.CAMUNDA_ADMIN);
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
