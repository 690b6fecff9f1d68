package io.quiesce.core.facts;

import java.util.List;

/**
 * Which hosts need a reboot, according to the inventory's command {@code reboot.needed}. A host without that command is
 * in neither list.
 *
 * @param unknown the hosts that gave no answer
 */
public record DueReboots(List<String> needed, List<String> unknown) {

    private static final int NAMED = 3;

    public DueReboots {
        needed = List.copyOf(needed);
        unknown = List.copyOf(unknown);
    }

    /** Such as {@code db-1 and db-2 need a reboot}; empty if none does. */
    public String text() {
        return needed.isEmpty()
                ? ""
                : "%s %s a reboot"
                        .formatted(Naming.firstFew(needed, NAMED), Naming.verb(needed.size(), "needs", "need"));
    }
}
