package io.quiesce.core.facts;

import java.util.List;

/**
 * Which hosts need a reboot, according to the inventory's command {@code reboot.needed}. A host without that command is
 * in neither list.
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
