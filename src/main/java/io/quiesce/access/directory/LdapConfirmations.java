package io.quiesce.access.directory;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.refusal.RequestRefused;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;

/**
 * Periodically confirms all LDAP accounts with the directory, and withdraws those that it no longer finds. Has its own
 * thread, because the server may hang.
 */
final class LdapConfirmations implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(LdapConfirmations.class);

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("ldap"));
    private final LdapDirectory directory;
    private final DirectoryAccounts accounts;
    private final Duration every;
    private final Clock clock;

    LdapConfirmations(LdapDirectory directory, DirectoryAccounts accounts, Duration every, Clock clock) {
        this.directory = directory;
        this.accounts = accounts;
        this.every = every;
        this.clock = clock;
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        thread.scheduleWithFixedDelay(() -> attempt(this::confirmAll), 0, every.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void confirmAll() {
        Instant asked = clock.instant();
        List<String> subjects = accounts.subjects(LdapDirectory.SOURCE);
        Map<String, DirectoryPerson> people = directory.lookUp(subjects);
        for (String subject : subjects) {
            DirectoryPerson person = people.get(subject);
            attempt(
                    person == null
                            ? () -> accounts.withdraw(LdapDirectory.SOURCE, subject, asked)
                            : () -> accounts.confirm(person, asked));
        }
    }

    private void attempt(Runnable work) {
        try {
            work.run();
        } catch (RequestRefused unavailable) {
            // the reason is logged already, and the accounts lapse by themselves
        } catch (RuntimeException e) {
            if (!thread.isShutdown()) {
                log.warn("A directory account could not be confirmed: {}", e.toString());
            }
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
