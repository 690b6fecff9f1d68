package io.quiesce.access.directory;

import io.quiesce.core.basics.SamePerson;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.identity.User;
import org.springframework.stereotype.Component;

/** Recognises one person behind two logins, and refuses the changes of users that would hide it. Thread-safe. */
@Component
public final class IdentityRules implements SamePerson {

    private final EngineUsers users;
    private final SubjectRows rows;

    IdentityRules(EngineUsers users, SubjectRows rows) {
        this.users = users;
        this.rows = rows;
    }

    @Override
    public boolean isSame(String login, String other) {
        return login.equalsIgnoreCase(other) || traits(login).isProbablySamePerson(traits(other));
    }

    private AccountTraits traits(String login) {
        List<DirectorySubject> subjects = rows.findByUser(login);
        return new AccountTraits(
                subjects.stream().map(DirectorySubject::source).collect(Collectors.toSet()),
                lowerCase(Stream.concat(Stream.of(login), subjects.stream().map(DirectorySubject::name))),
                lowerCase(Stream.concat(
                        Stream.of(users.mail(login)), subjects.stream().map(DirectorySubject::mail))),
                users.fullName(login));
    }

    private static Set<String> lowerCase(Stream<String> texts) {
        return texts.filter(text -> !text.isEmpty())
                .map(text -> text.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    public boolean isLocal(String login) {
        return users.exists(login) && !isOfDirectory(login);
    }

    /** Returns why nobody may create this user; empty if it is allowed. */
    public Optional<String> mayNotCreate(String id) {
        return users.ids().stream()
                .filter(other -> other.equalsIgnoreCase(id) && !other.equals(id))
                .findFirst()
                .map(other ->
                        "The user '%s' exists already, and '%s' differs from it only by case.".formatted(other, id));
    }

    /** Returns why nobody may change this user or its groups; empty if it is allowed. */
    public Optional<String> mayNotChange(String id) {
        return isOfDirectory(id)
                ? Optional.of("'%s' is a directory account. Change its profile, password and groups in the directory."
                        .formatted(id))
                : Optional.empty();
    }

    /** Returns why only an administrator may save this local user; empty if its owner may. */
    public Optional<String> needsAdministrator(User changed) {
        String before = users.mail(changed.getId());
        String after = Objects.toString(changed.getEmail(), "").strip();
        return before.isEmpty() || before.equalsIgnoreCase(after) || !hasDirectoryAccounts()
                ? Optional.empty()
                : Optional.of(
                        "With single sign-on, your mail address identifies you. Ask an administrator to change it.");
    }

    /** Returns why only an administrator may delete their own user, whose address would go with it. */
    public Optional<String> mayNotDeleteOwnUser() {
        return hasDirectoryAccounts()
                ? Optional.of(
                        "With single sign-on, your user account identifies you. Ask an administrator to delete it.")
                : Optional.empty();
    }

    private boolean hasDirectoryAccounts() {
        return !rows.findAll().isEmpty();
    }

    private boolean isOfDirectory(String login) {
        return !rows.findByUser(login).isEmpty();
    }
}
