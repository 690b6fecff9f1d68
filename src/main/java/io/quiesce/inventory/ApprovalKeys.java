package io.quiesce.inventory;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The approval rules as they are written in one place: the settings, a cluster or a site.
 *
 * @param groups has no entry for a right whose key is not written
 */
public record ApprovalKeys(Optional<Boolean> secondPerson, Map<ClusterRight, List<String>> groups) {

    public static final ApprovalKeys NONE = new ApprovalKeys(Optional.empty(), Map.of());

    public static final String EXPECTED_GROUP = "the id of a group, " + Names.EXPECTED;

    public ApprovalKeys {
        groups = Map.copyOf(groups);
    }

    /** Returns these keys, and the defaults for those that are not written. */
    public ApprovalKeys withDefaults(ApprovalKeys defaults) {
        Map<ClusterRight, List<String>> merged = new HashMap<>(defaults.groups);
        merged.putAll(groups);
        return new ApprovalKeys(secondPerson.or(defaults::secondPerson), merged);
    }
}
