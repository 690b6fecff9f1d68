package io.quiesce.core.basics;

import java.util.Collection;

/**
 * Logins for programs. A service account never counts as one of the two people that a forced change needs. Nobody knows
 * who holds its token, so one person could otherwise act as both.
 */
public final class ServiceAccounts {

    /** The group that makes a login a service account. It grants nothing. */
    public static final String GROUP = "serviceaccount";

    public static final String NO_PERSON = "This needs two people, and a service account is not a person.";

    private ServiceAccounts() {}

    public static boolean isServiceAccount(Collection<String> groups) {
        return groups.contains(GROUP);
    }
}
