package io.quiesce.core.basics;

import java.util.Collection;

/**
 * Logins for programs. Nobody knows who holds the token of such a login, so it is neither of the two people that force
 * needs. Otherwise the holder could be the one, and the token the other.
 */
public final class ServiceAccounts {

    /** The group that makes a login a service account. It grants nothing. */
    public static final String GROUP = "serviceaccount";

    public static final String NO_PERSON = "This needs two people, and a service account is not a person.";

    private ServiceAccounts() {}

    public static boolean isOne(Collection<String> groups) {
        return groups.contains(GROUP);
    }
}
