package io.quiesce.access.directory;

import io.quiesce.access.directory.NotAdmitted.Reason;
import io.quiesce.audit.AuditEvent;
import io.quiesce.audit.AuditKind;
import io.quiesce.audit.AuditLog;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Keeps the engine's users in step with what the directories say. Thread-safe, also on several engines. */
@Component
public final class DirectoryAccounts {

    private final SubjectRows rows;
    private final EngineUsers users;
    private final SsoSettings settings;
    private final TransactionTemplate transactions;
    private final AuditLog audit;
    private final Clock clock;

    DirectoryAccounts(
            SubjectRows rows,
            EngineUsers users,
            SsoSettings settings,
            PlatformTransactionManager transactions,
            AuditLog audit,
            Clock clock) {
        this.rows = rows;
        this.users = users;
        this.settings = settings;
        this.transactions = new TransactionTemplate(transactions);
        this.audit = audit;
        this.clock = clock;
    }

    /** Admits a person who has proved who they are, and returns their user's id. Creates the user at the first login. */
    public String admit(DirectoryPerson person) throws NotAdmitted {
        Optional<Subject> known = rows.find(person.source(), person.subject());
        known.ifPresent(subject -> update(subject.user(), person, Instant.MAX));
        if (person.groups().isEmpty()) {
            throw new NotAdmitted(Reason.NO_GROUP, person.name());
        }
        if (known.isPresent()) {
            return known.get().user();
        }
        try {
            return enrol(person);
        } catch (DuplicateKeyException parallelLogin) {
            return enrol(person);
        }
    }

    /**
     * Renews the rights of a person who has logged in before. A person without groups is withdrawn.
     *
     * @param asked when the source was asked; its answer does not undo a later login
     */
    public void confirm(DirectoryPerson person, Instant asked) {
        rows.find(person.source(), person.subject()).ifPresent(subject -> update(subject.user(), person, asked));
    }

    /** The person is gone: the source's groups are removed, and all sessions and tokens end for good. */
    public void withdraw(String source, String subject, Instant asked) {
        rows.find(source, subject)
                .map(known -> new DirectoryPerson(source, subject, known.name(), "", "", "", Set.of()))
                .ifPresent(gone -> confirm(gone, asked));
    }

    /** The source no longer confirms the person, and does not say why. The account lapses now, and keeps its groups. */
    public void suspend(String source, String subject) {
        change(() -> rows.find(source, subject).ifPresent(known -> {
            rows.suspend(source, subject);
            audit.record(
                    AuditEvent.of(AuditKind.ACCESS_WITHDRAWN, known.user(), "Is no longer confirmed by " + source));
        }));
    }

    /** Returns the subjects of everybody who has logged in through this source. */
    public List<String> subjects(String source) {
        return rows.all().stream()
                .filter(subject -> subject.source().equals(source))
                .map(Subject::id)
                .toList();
    }

    public boolean isOne(String user) {
        return !rows.ofUser(user).isEmpty();
    }

    /** Whether this is a directory account that no source has confirmed in time. Its sessions and tokens are refused. */
    public boolean hasLapsed(String user) {
        List<Subject> subjects = rows.ofUser(user);
        return !subjects.isEmpty() && subjects.stream().noneMatch(this::isConfirmed);
    }

    /** Frees the name of a user who is being deleted. */
    public void forget(String user) {
        rows.delete(user);
    }

    private String enrol(DirectoryPerson person) throws NotAdmitted {
        // users first: one that a parallel login has just created must not look like a local one
        List<String> ids = users.ids();
        String user = Subject.userFor(person, rows.all(), ids);
        change(() -> {
            if (rows.find(person.source(), person.subject()).isEmpty()) {
                rows.insert(subject(user, person));
            }
            update(user, person, Instant.MAX);
        });
        return user;
    }

    /** Parallel logins wait here, without a connection, and not for a row lock, on which H2 soon gives up. */
    private synchronized void change(Runnable work) {
        transactions.executeWithoutResult(tx -> work.run());
    }

    private void update(String user, DirectoryPerson person, Instant asked) {
        change(() -> rows.lock(user).stream()
                .filter(subject -> subject.isOf(person.source(), person.subject()))
                // a confirmation in the future stems from a wrong clock, and must not protect anybody
                .filter(subject -> !subject.isConfirmedAfter(asked) || subject.isConfirmedAfter(clock.instant()))
                .findFirst()
                .ifPresent(before -> mirror(before, person)));
    }

    private void mirror(Subject before, DirectoryPerson person) {
        String user = before.user();
        if (!person.groups().isEmpty()) {
            rows.update(subject(user, person));
            users.saveProfile(user, person);
        } else if (!before.groups().isEmpty()) {
            rows.update(subject(user, person));
            users.endSessionsAndTokens(user);
            audit.record(AuditEvent.of(
                    AuditKind.ACCESS_WITHDRAWN, user, "Is deleted or in no mapped group in " + person.source()));
        }
        // also if this source's answer is the same as before: another source may have stopped confirming the person
        Set<String> groups = rows.ofUser(user).stream()
                .filter(this::isConfirmed)
                .flatMap(subject -> subject.groups().stream())
                .collect(Collectors.toSet());
        users.setGroups(user, groups);
    }

    private Subject subject(String user, DirectoryPerson person) {
        Instant confirmed = person.groups().isEmpty() ? null : clock.instant();
        String name = DirectoryPerson.idOf(person.name()).orElse("");
        return new Subject(person.source(), person.subject(), user, name, person.mail(), person.groups(), confirmed);
    }

    private boolean isConfirmed(Subject subject) {
        return subject.isConfirmedAfter(clock.instant().minus(settings.lapseAfter()));
    }
}
