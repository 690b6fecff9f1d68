package io.quiesce.access.directory;

import io.quiesce.core.basics.SamePerson;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.identity.Group;
import org.camunda.bpm.engine.identity.User;
import org.springframework.stereotype.Component;

/** Reads and writes the engine's users, whoever is logged in. Thread-safe. */
@Component
record EngineUsers(IdentityService identities) {

    List<String> ids() {
        return unchecked(() -> identities.createUserQuery().list()).stream()
                .map(User::getId)
                .toList();
    }

    boolean exists(String id) {
        return find(id).isPresent();
    }

    /** Empty if the user has no address, or does not exist. */
    String mail(String id) {
        return find(id).map(User::getEmail).orElse("").strip();
    }

    /**
     * Creates or updates the user. A field that this source leaves empty is kept, as another source may have set it.
     */
    void saveProfile(String id, DirectoryPerson person) {
        User user = find(id).orElseGet(() -> withUnknownPassword(identities.newUser(id)));
        List<String> before = profile(user);
        user.setFirstName(person.firstName().isEmpty() ? before.get(0) : person.firstName());
        user.setLastName(person.lastName().isEmpty() ? before.get(1) : person.lastName());
        user.setEmail(person.mail().isEmpty() ? before.get(2) : person.mail());
        if (user.getPassword() == null || !profile(user).equals(before)) {
            save(user);
        }
    }

    /** Sets a random password. That ends sessions, event streams and tokens, which are bound to the password's hash. */
    void endSessionsAndTokens(String id) {
        find(id).map(EngineUsers::withUnknownPassword).ifPresent(this::save);
    }

    /** Returns whether the user has gained a group. */
    boolean setGroups(String id, Set<String> groups) {
        return unchecked(() -> {
            Set<String> before = identities.createGroupQuery().groupMember(id).list().stream()
                    .map(Group::getId)
                    .collect(Collectors.toSet());
            before.stream().filter(group -> !groups.contains(group)).forEach(g -> identities.deleteMembership(id, g));
            groups.stream().filter(group -> !before.contains(group)).forEach(group -> join(id, group));
            return !before.containsAll(groups);
        });
    }

    void removeGroups(String id, List<String> groups) {
        unchecked(() -> {
            groups.forEach(group -> identities.deleteMembership(id, group));
            return groups;
        });
    }

    void setGroupsForApprovals(String id, Set<String> groups) {
        List<String> wanted =
                groups.stream().map(SamePerson.GROUP_IN_DOUBT::concat).toList();
        unchecked(() -> {
            List<String> before = identities.getUserInfoKeys(id);
            before.stream()
                    .filter(key -> key.startsWith(SamePerson.GROUP_IN_DOUBT) && !wanted.contains(key))
                    .forEach(key -> identities.deleteUserInfo(id, key));
            wanted.stream()
                    .filter(key -> !before.contains(key))
                    .forEach(key -> identities.setUserInfo(id, key, "true"));
            return wanted;
        });
    }

    /** Empty unless the user has both a first and a last name. */
    String fullName(String id) {
        return find(id).map(EngineUsers::profile)
                .filter(parts -> !parts.get(0).isBlank() && !parts.get(1).isBlank())
                .map(parts -> parts.get(0) + " " + parts.get(1))
                .orElse("");
    }

    private void join(String id, String groupId) {
        if (identities.createGroupQuery().groupId(groupId).count() == 0) {
            Group group = identities.newGroup(groupId);
            group.setName(groupId);
            group.setType("WORKFLOW");
            identities.saveGroup(group);
        }
        identities.createMembership(id, groupId);
    }

    private Optional<User> find(String id) {
        return unchecked(() -> identities.createUserQuery().userId(id).list()).stream()
                .findFirst();
    }

    private void save(User user) {
        unchecked(() -> {
            identities.saveUser(user);
            return user;
        });
    }

    private static List<String> profile(User user) {
        return List.of(
                Objects.toString(user.getFirstName(), ""),
                Objects.toString(user.getLastName(), ""),
                Objects.toString(user.getEmail(), ""));
    }

    private static User withUnknownPassword(User user) {
        user.setPassword(UUID.randomUUID().toString());
        return user;
    }

    private <T> T unchecked(Supplier<T> call) {
        var caller = identities.getCurrentAuthentication();
        identities.clearAuthentication();
        try {
            return call.get();
        } finally {
            if (caller != null) {
                identities.setAuthentication(caller);
            }
        }
    }
}
