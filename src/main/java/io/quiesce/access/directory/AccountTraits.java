package io.quiesce.access.directory;

import java.util.Collections;
import java.util.Set;

/**
 * What an account tells about its owner. Pure.
 *
 * @param sources empty for a local account
 * @param names its login names, in lower case
 * @param addresses its mail addresses, in lower case, verified or not
 * @param fullName empty if the first or the last name is unknown
 */
record AccountTraits(Set<String> sources, Set<String> names, Set<String> addresses, String fullName) {

    /**
     * Whether both accounts probably belong to one person; if in doubt, they do. Two local accounts never match,
     * because they may share a team's address.
     */
    boolean isProbablySamePerson(AccountTraits other) {
        if (sources.isEmpty() && other.sources.isEmpty()) {
            return false;
        }
        if (!Collections.disjoint(addresses, other.addresses) || isNamedAfter(other) || other.isNamedAfter(this)) {
            return true;
        }
        // two entries in the same source are two people, however similar their names are
        return Collections.disjoint(sources, other.sources)
                && (hasShortNameOf(other)
                        || other.hasShortNameOf(this)
                        || (!fullName.isEmpty() && fullName.equalsIgnoreCase(other.fullName)));
    }

    private boolean isNamedAfter(AccountTraits other) {
        return !Collections.disjoint(names, other.addresses);
    }

    /** Whether it is called {@code kim}, and the other {@code kim} or {@code kim@example.org}. */
    private boolean hasShortNameOf(AccountTraits other) {
        return other.names.stream().map(name -> name.replaceFirst("@.*", "")).anyMatch(names::contains);
    }
}
