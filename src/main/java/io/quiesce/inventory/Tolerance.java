package io.quiesce.inventory;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/**
 * How a site changes its stack's list of tolerated warnings for one cluster. The names are those of a check's objects.
 *
 * @param added the key {@code tolerated}
 * @param removed the key {@code not-tolerated}
 */
public record Tolerance(Set<String> added, Set<String> removed) {

    public static final Tolerance AS_SHIPPED = new Tolerance(Set.of(), Set.of());

    public Tolerance {
        added = Set.copyOf(added);
        removed = Set.copyOf(removed);
    }

    /** Returns what the cluster tolerates, given the list of its stack. */
    public Set<String> appliedTo(Collection<String> ofStack) {
        Set<String> names = new TreeSet<>(ofStack);
        names.addAll(added);
        names.removeAll(removed);
        return names;
    }
}
