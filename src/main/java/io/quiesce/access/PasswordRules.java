package io.quiesce.access;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.camunda.bpm.engine.BadUserRequestException;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.camunda.bpm.engine.identity.User;
import org.camunda.bpm.engine.impl.IdentityServiceImpl;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.identity.IdentityOperationResult;
import org.camunda.bpm.engine.impl.identity.PasswordPolicyLengthRuleImpl;
import org.camunda.bpm.engine.impl.identity.WritableIdentityProvider;
import org.camunda.bpm.engine.impl.identity.db.DbIdentityServiceProvider;
import org.camunda.bpm.engine.impl.interceptor.Session;
import org.camunda.bpm.engine.impl.interceptor.SessionFactory;
import org.camunda.bpm.engine.impl.persistence.entity.UserEntity;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Makes the engine slow down {@link LoginThrottle} instead of locking logins, and refuse short passwords.
 *
 * <p>The engine checks the password for every kind of login: our login page, Tasklist, Cockpit and Basic.
 */
public final class PasswordRules extends AbstractProcessEnginePlugin {

    static final int MIN_LENGTH = 8;

    @Override
    public void preInit(ProcessEngineConfigurationImpl engine) {
        engine.setIdentityService(new SlowToGuess());
        engine.setIdentityProviderSessionFactory(new LoginsWithoutLock());
        // Camunda Admin shows this rule beside the field
        engine.setEnablePasswordPolicy(true);
        engine.setPasswordPolicy(() -> List.of(new PasswordPolicyLengthRuleImpl(MIN_LENGTH)));
    }

    private static final class SlowToGuess extends IdentityServiceImpl {

        /** Attempts outside a web request share one limit. */
        private static final String NO_ADDRESS = "";

        private final LoginThrottle throttle = new LoginThrottle(System::nanoTime, SlowToGuess::pause);

        /** Waits outside of any command of the engine, which would hold a connection to the database. */
        @Override
        public boolean checkPassword(String user, String password) {
            return user != null && throttle.accept(user, address(), () -> super.checkPassword(user, password));
        }

        /** Defers the password policy, so that a missing permission is reported before a short password. */
        @Override
        public void saveUser(User user) {
            saveUser(user, true);
        }

        private static String address() {
            return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current
                    ? Objects.requireNonNullElse(current.getRequest().getRemoteAddr(), NO_ADDRESS)
                    : NO_ADDRESS;
        }

        private static void pause(Duration duration) {
            long begun = System.nanoTime();
            long left = duration.toNanos();
            while (left > 0 && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(left);
                left = duration.toNanos() - (System.nanoTime() - begun);
            }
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
