package io.quiesce.access.tokens;

import io.quiesce.core.basics.Administrators;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.core.refusal.RequestRefused;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;

/** Who asks about tokens, and what they may do. Pure. */
record Caller(String login, Set<String> groups, boolean byToken) {

    static Caller of(Authentication login) {
        return new Caller(
                login.getName(),
                AuthorityUtils.authorityListToSet(login.getAuthorities()),
                TokenUse.of(login).isPresent());
    }

    boolean isAdministrator() {
        return Administrators.isAdministrator(groups);
    }

    /** Whether the caller may see and revoke the tokens of this owner. */
    boolean manages(String owner) {
        return owner.equals(login) || isAdministrator();
    }

    /** Returns why the caller may not issue a token for this owner; empty if they may. */
    Optional<String> mayNotIssueFor(String owner, Collection<String> serviceAccounts) {
        if (byToken) {
            return Optional.of("A token cannot create tokens. Log in with your password.");
        }
        if (ServiceAccounts.isServiceAccount(groups)) {
            return Optional.of("A service account gets its tokens from an administrator.");
        }
        if (owner.equals(login)) {
            return Optional.empty();
        }
        if (!isAdministrator()) {
            return Optional.of("Only administrators may create a token for a service account.");
        }
        return serviceAccounts.contains(owner)
                ? Optional.empty()
                : Optional.of("'%s' is not in the group '%s'. Users create their own tokens."
                        .formatted(RequestRefused.quoted(owner), ServiceAccounts.GROUP));
    }
}
