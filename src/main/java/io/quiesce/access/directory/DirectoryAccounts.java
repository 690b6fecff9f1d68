package io.quiesce.access.directory;

import io.quiesce.access.directory.DirectoryPerson.Standing;
import io.quiesce.access.directory.NotAdmittedException.Reason;
import io.quiesce.core.basics.Starter;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Keeps the engine's users in step with what the directories say. Thread-safe, also on several engines. */
@Component
public final class DirectoryAccounts {

    private static final String BY_ADDRESS = "because they have the same verified address";
    private static final Logger log = LoggerFactory.getLogger(DirectoryAccounts.class);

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

    /**
     * Admits a person who has proved who they are, and returns their user's id. Creates the user at the first login. A
     * refused login can write too: it updates a known account, which may end its sessions and tokens, or files a
     * request to join a namesake's account.
     */
    public String admit(DirectoryPerson person) throws NotAdmittedException {
        Optional<DirectorySubject> known = rows.find(person.source(), person.subject());
        known.ifPresent(subject -> update(subject.user(), person, Instant.MAX));
        if (person.standing().isLocked()) {
            throw new NotAdmittedException(Reason.LOCKED, person.name());
        }
        if (known.isPresent() && !known.get().uncertainGroups(person).isEmpty()) {
            throw new NotAdmittedException(Reason.GROUPS_UNKNOWN, person.name());
        }
        if (person.groups().isEmpty()) {
            throw new NotAdmittedException(Reason.NO_GROUP, person.name());
        }
        if (known.isPresent()) {
            String user = known.get().user();
            if (account(user)
                    .soleOwner()
                    .filter(owner -> !owner.isOf(person.source(), person.subject()))
                    .isPresent()) {
                throw new NotAdmittedException(Reason.NOT_JOINED, user);
            }
            return user;
        }
        try {
            return enrol(person);
        } catch (DuplicateKeyException parallelLogin) {
            return enrol(person);
        }
    }

    /**
     * Renews the rights of a person who has logged in before. A person without groups is withdrawn. A lock or a new
     * password at the source also ends their sessions and tokens.
     *
     * @param asked when the source was asked; its answer does not undo a later login
     */
    public void confirm(DirectoryPerson person, Instant asked) {
        rows.find(person.source(), person.subject()).ifPresent(subject -> update(subject.user(), person, asked));
    }

    /** The person is gone: the source's groups are removed, and all sessions and tokens end for good. */
    public void withdraw(String source, String subject, Instant asked) {
        rows.find(source, subject)
                .map(known -> new DirectoryPerson(
                        source, subject, known.name(), "", "", "", false, Memberships.NONE, Standing.GOOD))
                .ifPresent(gone -> confirm(gone, asked));
    }

    /** The source no longer confirms the person, and does not say why. The account lapses now, and keeps its groups. */
    public void suspend(String source, String subject) {
        runSerialized(() -> rows.find(source, subject).ifPresent(known -> {
            rows.suspend(source, subject);
            audit.record(
                    AuditEvent.of(AuditKind.ACCESS_WITHDRAWN, known.user(), "Is no longer confirmed by " + source));
        }));
    }

    /** Returns the subjects of everybody who has logged in through this source. */
    public List<String> subjects(String source) {
        return rows.findAll().stream()
                .filter(subject -> subject.source().equals(source))
                .map(DirectorySubject::id)
                .toList();
    }

    public boolean isDirectoryAccount(String user) {
        return !rows.findByUser(user).isEmpty();
    }

    /** Whether this is a directory account that no source has confirmed in time. Its sessions and tokens are refused. */
    public boolean hasLapsed(String user) {
        return account(user).hasLapsed(oldestConfirmation());
    }

    /** Like {@link #hasLapsed}, and also true while a token may belong to somebody else than the account's owner. */
    public boolean pausesTokens(String user) {
        Account account = account(user);
        return account.hasLapsed(oldestConfirmation()) || account.soleOwner().isPresent();
    }

    /** Narrows the groups of the accounts that are in doubt. Call it before the first request. */
    public void regroupDoubtfulAccounts() {
        rows.findAll().stream()
                .filter(DirectorySubject::isInDoubt)
                .map(DirectorySubject::user)
                .distinct()
                .filter(user -> account(user).isInDoubt())
                .forEach(user -> {
                    log.warn(
                            "The account {} has two logins that may be two people. An administrator must decide on the page /accounts",
                            user);
                    runSerialized(() -> regroup(user));
                });
    }

    /** Frees the name of a user who is being deleted. */
    public void forget(String user) {
        rows.delete(user);
    }

    private String enrol(DirectoryPerson person) throws NotAdmittedException {
        // users first: one that a parallel login has just created must not look like a local one
        List<String> ids = users.ids();
        List<DirectorySubject> known = rows.findAll();
        String user;
        try {
            user = DirectorySubject.userFor(person, known, ids);
        } catch (NotAdmittedException refused) {
            DirectorySubject.namesake(person, known)
                    .ifPresent(namesake -> runSerialized(() -> {
                        rows.deleteRequest(person.source(), person.subject());
                        rows.insertRequest(unasked(namesake.user(), person));
                    }));
            throw refused;
        }
        runSerialized(() -> {
            if (rows.find(person.source(), person.subject()).isEmpty()) {
                insert(unasked(user, person));
            }
            update(user, person, Instant.MAX);
        });
        return user;
    }

    private static DirectorySubject unasked(String user, DirectoryPerson person) {
        String name = DirectoryPerson.idOf(person.name()).orElse("");
        return DirectorySubject.unasked(person.source(), person.subject(), user, name, person.mail());
    }

    private void insert(DirectorySubject subject) {
        boolean joins = isDirectoryAccount(subject.user());
        rows.insert(subject);
        rows.deleteRequest(subject.source(), subject.id());
        if (joins) {
            recordJoin(Starter.QUIESCE, subject.user(), BY_ADDRESS);
        } else if (subject.mail().isEmpty()) {
            log.warn(
                    "{} has no mail address for {}, so a second account of this person may count as another person",
                    subject.source(),
                    subject.user());
        }
    }

    /** @param ground why they count as one person */
    void recordJoin(String person, String user, String ground) {
        AuditEvent event =
                AuditEvent.of(AuditKind.ACCOUNTS_JOINED, person, "Joined the logins of %s, %s".formatted(user, ground));
        String subjects = rows.findByUser(user).stream()
                .map(subject -> subject.source() + " " + subject.id())
                .collect(Collectors.joining(", "));
        audit.record(event.with("user", user).with("subjects", subjects));
    }

    /**
     * Runs the work in a transaction, one at a time. Parallel logins wait on this monitor without holding a connection,
     * because H2 soon times out on a row lock.
     */
    synchronized void runSerialized(Runnable work) {
        transactions.executeWithoutResult(tx -> work.run());
    }

    private void update(String user, DirectoryPerson person, Instant asked) {
        runSerialized(() -> rows.lock(user).stream()
                .filter(subject -> subject.isOf(person.source(), person.subject()))
                // a confirmation in the future stems from a wrong clock, and must not protect anybody
                .filter(subject -> !subject.isConfirmedAfter(asked) || subject.isConfirmedAfter(clock.instant()))
                .findFirst()
                .ifPresent(before -> mirror(before, person)));
    }

    private void mirror(DirectorySubject before, DirectoryPerson person) {
        String user = before.user();
        DirectorySubject after = before.updatedFrom(person, clock.instant());
        rows.update(after);
        if (!after.groups().isEmpty()) {
            users.saveProfile(user, person);
        }
        whyAccessEnds(before, after, person).ifPresent(why -> {
            users.endSessionsAndTokens(user);
            audit.record(AuditEvent.of(AuditKind.ACCESS_WITHDRAWN, user, why + " in " + person.source()));
        });
        if (before.isInDoubt() && account(user).hasOneVerifiedAddress()) {
            rows.settleDoubt(user);
            recordJoin(Starter.QUIESCE, user, BY_ADDRESS);
        }

        // also if the answer is the same as before: another source may have stopped confirming the person
        if (after.groups().isEmpty() || after.isConfirmedAfter(oldestConfirmation())) {
            regroup(user);
        } else {
            // a person who is locked, or not confirmed, keeps the last known groups for approvals in advance
            users.removeGroups(
                    user,
                    before.groups().stream()
                            .filter(group -> !after.groups().contains(group))
                            .toList());
        }
    }

    private static Optional<String> whyAccessEnds(
            DirectorySubject before, DirectorySubject after, DirectoryPerson person) {
        if (after.groups().isEmpty()) {
            return Optional.of("Is deleted or in no mapped group")
                    .filter(any -> !before.groups().isEmpty());
        }
        if (person.standing().isLocked() && before.confirmedAt() != null) {
            return Optional.of("Is locked or expired");
        }
        return Optional.of("Has a new password").filter(any -> before.hasNewPassword(person));
    }

    /** Gives the user the groups that follow from its subjects. */
    void regroup(String user) {
        Account account = account(user);
        boolean hasGained = users.setGroups(user, account.groups(oldestConfirmation()));
        users.setGroupsForApprovals(user, account.groupsForApprovals());
        if (hasGained && account.soleOwner().isPresent()) {
            // open sessions may belong to the other identity, which must not gain these groups
            users.endSessionsAndTokens(user);
        }
    }

    private Account account(String user) {
        return new Account(rows.findByUser(user));
    }

    private Instant oldestConfirmation() {
        return clock.instant().minus(settings.lapseAfter());
    }
}
