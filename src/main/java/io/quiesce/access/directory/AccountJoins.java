package io.quiesce.access.directory;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Lets an administrator decide whether the logins of two sources are one person. Thread-safe. */
@Component
record AccountJoins(SubjectRows rows, DirectoryAccounts accounts, EngineUsers users, AuditLog audit) {

    /**
     * Two logins that may be one person.
     *
     * @param isRequest whether {@code second} is no part of the account yet
     */
    public record Pair(DirectorySubject first, DirectorySubject second, boolean isRequest) {}

    List<Pair> open() {
        Stream<Pair> inDoubt = rows.findAll().stream()
                .filter(DirectorySubject::isInDoubt)
                .map(DirectorySubject::user)
                .distinct()
                .sorted()
                .map(rows::findByUser)
                .flatMap(all -> all.stream().skip(1).map(second -> new Pair(all.get(0), second, false)));
        Stream<Pair> requested = rows.findJoinRequests().stream().flatMap(request -> {
            List<DirectorySubject> present = rows.findByUser(request.user());
            return present.stream().anyMatch(subject -> subject.source().equals(request.source()))
                    ? Stream.empty()
                    : present.stream().limit(1).map(first -> new Pair(first, request, true));
        });
        return Stream.concat(inDoubt, requested).toList();
    }

    /** Returns the directory accounts for which no source gives an address. */
    List<String> withoutAddress() {
        return rows.findAll().stream()
                .filter(subject -> !subject.groups().isEmpty())
                .map(DirectorySubject::user)
                .distinct()
                .filter(user -> users.mail(user).isEmpty())
                .sorted()
                .toList();
    }

    /** @throws RequestRefused if no open pair has this login */
    void join(String administrator, String source, String id) {
        accounts.runSerialized(() -> {
            Pair pair = find(source, id);
            String user = pair.first().user();
            if (pair.isRequest()) {
                rows.insert(pair.second());
                rows.deleteRequest(source, id);
            } else {
                rows.settleDoubt(user);
                accounts.regroup(user);
            }
            accounts.recordJoin(administrator, user, "as one person");
        });
    }

    /**
     * Takes this login out of the account, or dismisses its request.
     *
     * @throws RequestRefused if no open pair has this login
     */
    void separate(String administrator, String source, String id) {
        accounts.runSerialized(() -> {
            Pair pair = find(source, id);
            String user = pair.first().user();
            if (pair.isRequest()) {
                rows.deleteRequest(source, id);
            } else {
                rows.delete(pair.first().isOf(source, id) ? pair.first() : pair.second());
                if (rows.findByUser(user).size() == 1) {
                    rows.settleDoubt(user);
                }
                users.endSessionsAndTokens(user);
                accounts.regroup(user);
            }
            String text = "Decided that a login of %s is not %s".formatted(source, user);
            audit.record(AuditEvent.of(AuditKind.ACCOUNTS_SEPARATED, administrator, text)
                    .with("user", user)
                    .with("subject", source + " " + id));
        });
    }

    private Pair find(String source, String id) {
        Optional<Pair> found = open().stream()
                .filter(pair -> pair.second().isOf(source, id)
                        || (!pair.isRequest() && pair.first().isOf(source, id)))
                .findFirst();
        Pair pair = found.orElseThrow(() -> RequestRefused.notNow("No decision is open about the login '%s' of %s."
                .formatted(RequestRefused.quoted(id), RequestRefused.quoted(source))));
        rows.lock(pair.first().user());
        return pair;
    }
}
