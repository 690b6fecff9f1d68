package io.quiesce.stacks.vxvm.volumes;

import java.util.Set;

/**
 * One volume of a shared disk group, as one node sees it.
 *
 * @param open whether the volume is open on that node
 * @param kernelState {@code ENABLED}, {@code DETACHED} or {@code DISABLED}, as printed
 * @param state {@code ACTIVE}, {@code NEEDSYNC}, {@code DETACH} and so on, as printed
 */
public record SharedVolume(String group, String name, boolean open, String kernelState, String state, VolumeLog log) {

    private static final Set<String> RECOVERING = Set.of("NEEDSYNC", "SYNC", "REPLAY");
    private static final Set<String> WHOLE = Set.of("ACTIVE", "CLEAN", "EMPTY", "INVALID");

    /** {@code group/name}. */
    public String key() {
        return group + "/" + name;
    }

    /**
     * Whether the mirrors may differ, because a resynchronisation is pending or running. An unknown state counts too,
     * unless the volume is detached: VxVM does not resynchronise a detached volume.
     */
    public boolean needsRecovery() {
        return RECOVERING.contains(state) || (!isKnown(state) && !isDetached());
    }

    /** Whether the administrator's guide explains a state. */
    public static boolean isKnown(String state) {
        return RECOVERING.contains(state) || WHOLE.contains(state);
    }

    /** Whether the volume is unusable: detached or disabled in the kernel. */
    public boolean isDetached() {
        return !kernelState.equals("ENABLED");
    }

    public SharedVolume asOpen() {
        return new SharedVolume(group, name, true, kernelState, state, log);
    }

    SharedVolume asClosed() {
        return new SharedVolume(group, name, false, kernelState, state, log);
    }

    public SharedVolume withLog(VolumeLog kind) {
        return new SharedVolume(group, name, open, kernelState, state, kind);
    }
}
