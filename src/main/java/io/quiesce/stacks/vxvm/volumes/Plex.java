package io.quiesce.stacks.vxvm.volumes;

import java.util.Set;

/**
 * One mirror of a volume. The states are explained under "Plex states" in the Veritas Volume Manager 5.0 Administrator's
 * Guide.
 *
 * @param key {@code group/name}
 * @param kernelState {@code ENABLED}, {@code DETACHED} or {@code DISABLED}
 * @param state such as {@code ACTIVE}, {@code STALE} or {@code NODEVICE}
 * @param mode {@code RW}, or {@code WO} while the plex is being attached
 * @param disks the disks that hold it, each as {@code group/name}
 */
public record Plex(String key, String kernelState, String state, String mode, Set<String> disks) {

    public Plex {
        disks = Set.copyOf(disks);
    }

    public String name() {
        return key.substring(key.indexOf('/') + 1);
    }

    /** Whether the plex holds all data of its volume and receives every write. */
    public boolean isCurrent() {
        return kernelState.equals("ENABLED") && state.equals("ACTIVE") && mode.equals("RW");
    }

    public String stateText() {
        return kernelState + " " + state;
    }
}
