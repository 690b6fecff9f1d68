package io.quiesce.access;

import io.quiesce.access.directory.DirectoryAccounts;
import io.quiesce.access.directory.IdentityRules;
import io.quiesce.access.directory.LoginEvents.LoginMethod;
import io.quiesce.access.tokens.Tokens;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.core.basics.Starter;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.engine.BadUserRequestException;
import org.camunda.bpm.engine.authorization.Permission;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resource;
import org.camunda.bpm.engine.authorization.Resources;
import org.camunda.bpm.engine.identity.User;
import org.camunda.bpm.engine.identity.UserQuery;
import org.camunda.bpm.engine.impl.IdentityServiceImpl;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.identity.Authentication;
import org.camunda.bpm.engine.impl.identity.IdentityOperationResult;
import org.camunda.bpm.engine.impl.identity.PasswordPolicyLengthRuleImpl;
import org.camunda.bpm.engine.impl.identity.WritableIdentityProvider;
import org.camunda.bpm.engine.impl.identity.db.DbIdentityServiceProvider;
import org.camunda.bpm.engine.impl.identity.db.DbUserQueryImpl;
import org.camunda.bpm.engine.impl.interceptor.Session;
import org.camunda.bpm.engine.impl.interceptor.SessionFactory;
import org.camunda.bpm.engine.impl.persistence.entity.UserEntity;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Hands the engine's password checks to {@link PasswordLogins}, which slows down guessing instead of locking logins.
 * Refuses short passwords, and the changes of users that {@link IdentityRules} forbids.
 */
public final class PasswordRules extends AbstractProcessEnginePlugin {

    static final int MIN_LENGTH = 8;

    private final CheckedIdentities identities;

    /** The beans are looked up when they are needed, because they need the engine. */
    public PasswordRules(BeanFactory beans) {
        this.identities = new CheckedIdentities(beans);
    }

    /** Checks the password of a local account, without throttling. */
    boolean matches(String user, String password) {
        return identities.matches(user, password);
    }

    @Override
    public void preInit(ProcessEngineConfigurationImpl engine) {
        engine.setIdentityService(identities);
        engine.setIdentityProviderSessionFactory(new LoginsWithoutLock());
        // Camunda Admin shows this rule beside the field
        engine.setEnablePasswordPolicy(true);
        engine.setPasswordPolicy(() -> List.of(new PasswordPolicyLengthRuleImpl(MIN_LENGTH)));
    }

    private static final class CheckedIdentities extends IdentityServiceImpl {

        /** The attribute of a request to Camunda's login that holds the id of the user who has just logged in. */
        private static final String LOGGED_IN = "quiesce.loggedIn";

        private final BeanFactory beans;

        CheckedIdentities(BeanFactory beans) {
            this.beans = beans;
        }

        boolean matches(String user, String password) {
            return super.checkPassword(user, password);
        }

        @Override
        public boolean checkPassword(String typed, String password) {
            if (typed == null || password == null) {
                return false;
            }
            Optional<HttpServletRequest> form = camundaLogin();
            if (form.isEmpty()) {
                require(Permissions.READ, Resources.USER, typed);
            }
            Optional<String> user = beans.getBean(PasswordLogins.class)
                    .logIn(form.isPresent() ? LoginMethod.CAMUNDA : LoginMethod.PASSWORD_CHECK, typed, password);
            user.ifPresent(id -> form.ifPresent(request -> request.setAttribute(LOGGED_IN, id)));
            return user.filter(id -> form.isPresent() || id.equals(typed)).isPresent();
        }

        /**
         * After the password check, Camunda's login queries the typed name and opens a session for the result. This
         * substitutes the authenticated user's id, which may differ for a directory account.
         */
        @Override
        public UserQuery createUserQuery() {
            Optional<HttpServletRequest> form = camundaLogin();
            if (form.isEmpty() || !(form.get().getAttribute(LOGGED_IN) instanceof String loggedIn)) {
                return super.createUserQuery();
            }
            form.get().removeAttribute(LOGGED_IN);
            return new DbUserQueryImpl(commandExecutor) {
                @Override
                public UserQuery userId(String typed) {
                    return super.userId(loggedIn);
                }
            };
        }

        /** Defers the password policy, so that a missing permission is reported before a short password. */
        @Override
        public void saveUser(User user) {
            Authentication caller = getCurrentAuthentication();
            if (caller != null && user instanceof UserEntity entity && user.getId() != null) {
                String id = user.getId();
                if (entity.getRevision() == 0) {
                    refuse(identity().mayNotCreate(id), id, Permissions.CREATE, Resources.USER, null);
                } else {
                    Optional<String> why = identity()
                            .mayNotChange(id)
                            .or(() -> isSelfService(id) ? identity().needsAdministrator(user) : Optional.empty());
                    refuse(why, id, Permissions.UPDATE, Resources.USER, id);
                }
            }
            saveUser(user, true);
        }

        @Override
        public void createMembership(String user, String group) {
            refuseForDirectoryAccount(user, Permissions.CREATE, group);
            changeMembership(user, group, true, () -> super.createMembership(user, group));
        }

        @Override
        public void deleteMembership(String user, String group) {
            refuseForDirectoryAccount(user, Permissions.DELETE, group);
            changeMembership(user, group, false, () -> super.deleteMembership(user, group));
        }

        private void changeMembership(String user, String group, boolean joins, Runnable change) {
            commandExecutor.execute(oneTransaction -> {
                boolean changesKind = ServiceAccounts.GROUP.equals(group)
                        && joins
                                == oneTransaction.runWithoutAuthorization(() -> super.createUserQuery()
                                                .userId(user)
                                                .memberOfGroup(group)
                                                .count()
                                        == 0);
                change.run();
                if (changesKind) {
                    String person =
                            Objects.requireNonNullElse(oneTransaction.getAuthenticatedUserId(), Starter.QUIESCE);
                    beans.getBean(Tokens.class).revokeAllOf(user, person);
                }
                return user;
            });
        }

        @Override
        public void deleteUser(String user) {
            if (isSelfService(user)) {
                refuse(identity().mayNotDeleteOwnUser(), user, Permissions.DELETE, Resources.USER, user);
            }
            commandExecutor.execute(oneTransaction -> {
                beans.getBean(DirectoryAccounts.class).forget(user);
                super.deleteUser(user);
                return user;
            });
        }

        /** The engine gives everybody all rights on their own user. */
        private boolean isSelfService(String user) {
            Authentication caller = getCurrentAuthentication();
            return caller != null && user.equals(caller.getUserId()) && !EngineRules.isAdministrator(caller);
        }

        private void refuseForDirectoryAccount(String user, Permission needed, String group) {
            if (getCurrentAuthentication() != null) {
                refuse(identity().mayNotChange(user), user, needed, Resources.GROUP_MEMBERSHIP, group);
            }
        }

        /** Reports a missing permission first, so that the reason tells a stranger nothing. */
        private void refuse(Optional<String> why, String user, Permission needed, Resource type, @Nullable String id) {
            if (why.isEmpty()) {
                return;
            }
            require(needed, type, id);
            String caller = getCurrentAuthentication().getUserId();
            beans.getBean(AuditLog.class)
                    .recordAtOnce(
                            AuditEvent.of(AuditKind.REFUSED, caller, why.get()).with("user", user));
            throw new BadUserRequestException(why.get());
        }

        private void require(Permission needed, Resource type, @Nullable String id) {
            commandExecutor.execute(context -> {
                context.getAuthorizationManager().checkAuthorization(needed, type, id);
                return needed;
            });
        }

        private IdentityRules identity() {
            return beans.getBean(IdentityRules.class);
        }

        private static Optional<HttpServletRequest> camundaLogin() {
            return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current
                    ? Optional.of(current.getRequest())
                            .filter(request -> request.getServletPath().equals("/camunda/api/admin")
                                    && String.valueOf(request.getPathInfo()).startsWith("/auth/"))
                    : Optional.empty();
        }
    }

    private static final class LoginsWithoutLock implements SessionFactory {

        @Override
        public Class<?> getSessionType() {
            return WritableIdentityProvider.class;
        }

        @Override
        public Session openSession() {
            return new DbIdentityServiceProvider() {

                @Override
                protected boolean isUserLocked(UserEntity user) {
                    return false;
                }

                @Override
                protected void lockUser(UserEntity user) {
                    // the next attempt waits instead
                }

                /** Skips the length check when Quiesce itself saves a login, such as a lab's, with no user logged in. */
                @Override
                public IdentityOperationResult saveUser(User user) {
                    boolean isNew = ((UserEntity) user).getRevision() == 0;
                    checkAuthorization(
                            isNew ? Permissions.CREATE : Permissions.UPDATE,
                            Resources.USER,
                            isNew ? null : user.getId());
                    if (getCurrentAuthentication() != null && isTooShort((UserEntity) user)) {
                        throw new BadUserRequestException(
                                "The password of '%s' is too short, expected %d characters or more."
                                        .formatted(user.getId(), MIN_LENGTH));
                    }
                    return super.saveUser(user);
                }

                private static boolean isTooShort(UserEntity user) {
                    return user.hasNewPassword() && !user.checkPasswordAgainstPolicy();
                }
            };
        }
    }
}
