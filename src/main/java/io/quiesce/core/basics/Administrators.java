package io.quiesce.core.basics;

import java.util.Collection;
import java.util.Collections;
import java.util.Set;

/** The two groups whose members may do everything: ours, and Camunda's. */
public final class Administrators {

    public static final Set<String> GROUPS = Set.of("administrator", "camunda-admin");

    private Administrators() {}

    public static boolean isAdministrator(Collection<String> groups) {
        return !Collections.disjoint(groups, GROUPS);
    }
}
