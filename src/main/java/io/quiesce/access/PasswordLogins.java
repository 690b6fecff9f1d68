package io.quiesce.access;

import io.quiesce.access.directory.DirectoryAccounts;
import io.quiesce.access.directory.DirectoryPerson;
import io.quiesce.access.directory.IdentityRules;
import io.quiesce.access.directory.LoginEvents;
import io.quiesce.access.directory.LoginEvents.Failure;
import io.quiesce.access.directory.LoginEvents.LoginMethod;
import io.quiesce.access.directory.NotAdmittedException;
import io.quiesce.access.directory.PasswordDirectory;
import io.quiesce.core.refusal.RequestRefused;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.springframework.stereotype.Component;

/**
 * Checks a name and a password for every kind of login, and records the result. Thread-safe.
 *
 * <p>The exact name of a local account never reaches the directory, so its login does not depend on it. Waits outside
 * of any transaction, which would hold a connection to the database.
 */
@Component
public final class PasswordLogins {

    private final LoginThrottle throttle = new LoginThrottle(System::nanoTime, PasswordLogins::pause);
    private final PasswordRules local;
    private final Optional<PasswordDirectory> directory;
    private final DirectoryAccounts accounts;
    private final IdentityRules identity;
    private final LoginEvents events;

    PasswordLogins(
            PasswordRules local,
            Optional<PasswordDirectory> directory,
            DirectoryAccounts accounts,
            IdentityRules identity,
            LoginEvents events) {
        this.local = local;
        this.directory = directory;
        this.accounts = accounts;
        this.identity = identity;
        this.events = events;
    }

    /**
     * Returns the user's id, which for a directory account may differ from the typed name. Empty if the name or the
     * password is wrong.
     *
     * @throws RequestRefused if too many attempts are waiting, the directory is not available, or its person may not log in
     */
    public Optional<String> logIn(LoginMethod method, String typed, String password) {
        List<String> accepted = new ArrayList<>();
        try {
            throttle.accept(
                    typed,
                    LoginEvents.address(),
                    () -> check(method, typed, password).map(accepted::add).isPresent());
        } catch (RequestRefused busy) {
            if (busy.kind() == RequestRefused.Kind.TOO_MANY) {
                events.failed(method, knownAs(typed), Failure.TOO_MANY_ATTEMPTS);
            }
            throw busy;
        }
        Optional<String> user = accepted.stream().findFirst();
        user.filter(id -> method != LoginMethod.PASSWORD_CHECK).ifPresent(id -> events.succeeded(method, id));
        return user;
    }

    private Optional<String> check(LoginMethod method, String typed, String password) {
        Optional<String> name = DirectoryPerson.idOf(typed);
        // an LDAP server may take an empty password as an anonymous login
        if (password.isEmpty() || typed.indexOf('\0') >= 0) {
            return wrong(method, knownAs(typed));
        }
        if (identity.isLocal(typed)) {
            return local.matches(typed, password) ? Optional.of(typed) : wrong(method, typed);
        }
        return directory.isPresent() && name.isPresent()
                ? inDirectory(method, name.get(), password)
                : wrong(method, knownAs(typed));
    }

    private Optional<String> inDirectory(LoginMethod method, String name, String password) {
        try {
            PasswordDirectory.Answer answer = directory.orElseThrow().check(name, password);
            return answer.person().isPresent()
                    ? Optional.of(accounts.admit(answer.person().get()))
                    : wrong(method, answer.isKnown() ? name : knownAs(name));
        } catch (RequestRefused unavailable) {
            events.failed(method, knownAs(name), Failure.DIRECTORY_UNAVAILABLE);
            throw unavailable;
        } catch (NotAdmittedException refused) {
            events.failed(method, name, refused.reason());
            throw RequestRefused.notAllowed(String.valueOf(refused.getMessage()));
        }
    }

    private Optional<String> wrong(LoginMethod method, String knownName) {
        events.failed(method, knownName, knownName.isEmpty() ? Failure.UNKNOWN_NAME : Failure.WRONG_PASSWORD);
        return Optional.empty();
    }

    /** Returns the id of the user who has this name, or else an empty text. */
    private String knownAs(String typed) {
        return DirectoryPerson.idOf(typed)
                .flatMap(id -> identity.isLocal(typed.strip())
                        ? Optional.of(typed.strip())
                        : Optional.of(id).filter(accounts::isDirectoryAccount))
                .orElse("");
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
