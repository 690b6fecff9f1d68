package io.quiesce.access.tokens;

import io.quiesce.core.basics.ServiceAccounts;
import java.util.List;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.identity.User;
import org.springframework.stereotype.Component;

/**
 * Binds tokens to logins as they are now. Thread-safe.
 *
 * <p>The binding is kept with the engine's user, and is deleted with it. So a new user of the same name inherits no
 * token. It covers the password, since a new password is how a login is locked. It also covers whether the login is a
 * service account, so that a token which an administrator has issued never acts as a person.
 */
@Component
record TokenOwners(IdentityService identities) {

    private static final String KEY = "quiesce.token.";

    List<String> membersOf(String group) {
        return identities.createUserQuery().memberOfGroup(group).orderByUserId().asc().list().stream()
                .map(User::getId)
                .toList();
    }

    void bind(String owner, String tokenId, boolean asServiceAccount) {
        user(owner).ifPresent(user -> identities.setUserInfo(owner, KEY + tokenId, stamp(user, asServiceAccount)));
    }

    boolean isBound(String owner, String tokenId) {
        boolean isServiceAccount = identities
                        .createUserQuery()
                        .userId(owner)
                        .memberOfGroup(ServiceAccounts.GROUP)
                        .count()
                > 0;
        return user(owner)
                .filter(user -> stamp(user, isServiceAccount).equals(identities.getUserInfo(owner, KEY + tokenId)))
                .isPresent();
    }

    private Optional<User> user(String id) {
        return Optional.ofNullable(identities.createUserQuery().userId(id).singleResult());
    }

    /** The engine returns the salted hash of the password. */
    private static String stamp(User user, boolean isServiceAccount) {
        return DigestUtils.sha256Hex(isServiceAccount + " " + user.getPassword());
    }
}
