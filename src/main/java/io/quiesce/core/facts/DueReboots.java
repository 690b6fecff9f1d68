package io.quiesce.core.facts;

import java.util.List;

/**
 * The answers of a cluster's hosts to the inventory's {@code needed} line. A host without that line is in neither list.
 *
 * @param unknown the hosts that gave no answer
 */
public record DueReboots(List<String> needed, List<String> unknown) {

    public DueReboots {
        needed = List.copyOf(needed);
        unknown = List.copyOf(unknown);
    }

    /** Such as {@code 2 hosts need a reboot}; empty if none does. */
    public String count() {
        return needed.isEmpty()
                ? ""
                : "%s %s a reboot"
                        .formatted(Naming.counted(needed.size(), "host"), Naming.verb(needed.size(), "needs", "need"));
    }
}
