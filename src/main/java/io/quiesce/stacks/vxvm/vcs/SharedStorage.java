package io.quiesce.stacks.vxvm.vcs;

import java.util.Set;

/**
 * The shared storage that a resource takes away when it stops, by force if necessary.
 *
 * @param mounts whether its mount lies on a shared volume
 * @param bindSources the directories that it binds; they may differ by system
 * @param volumes the shared volumes that it stops, as {@code group/name}, or as {@code group/} for a whole disk group
 */
public record SharedStorage(boolean mounts, Set<String> bindSources, Set<String> volumes) {

    public static final SharedStorage NONE = new SharedStorage(false, Set.of(), Set.of());
    public static final SharedStorage MOUNT = new SharedStorage(true, Set.of(), Set.of());

    public SharedStorage {
        bindSources = Set.copyOf(bindSources);
        volumes = Set.copyOf(volumes);
    }

    boolean isEmpty() {
        return !mounts && volumes.isEmpty();
    }

    boolean stops(String volume) {
        return volumes.stream().anyMatch(own -> own.endsWith("/") ? volume.startsWith(own) : volume.equals(own));
    }
}
