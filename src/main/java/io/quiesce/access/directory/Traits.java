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
record Traits(Set<String> sources, Set<String> names, Set<String> addresses, String fullName) {

    /** Errs towards one person. Two local accounts may share the address of a team, so they are never compared. */
    boolean isProbably(Traits other) {
        if (sources.isEmpty() && other.sources.isEmpty()) {
            return false;
        }
        if (!Collections.disjoint(addresses, other.addresses) || isNamedAfter(other) || other.isNamedAfter(this)) {
            return true;
        }
        // one source has one entry for each person, however alike two of them are called
        return Collections.disjoint(sources, other.sources)
                && (hasShortNameOf(other)
                        || other.hasShortNameOf(this)
                        || (!fullName.isEmpty() && fullName.equalsIgnoreCase(other.fullName)));
    }

    private boolean isNamedAfter(Traits other) {
        return !Collections.disjoint(names, other.addresses);
    }

    /** Whether it is called {@code kim}, and the other {@code kim} or {@code kim@example.org}. */
    private boolean hasShortNameOf(Traits other) {
        return other.names.stream().map(name -> name.replaceFirst("@.*", "")).anyMatch(names::contains);
    }
}
