package io.quiesce.stacks.vxvm.volumes;

import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * A file system of a shared volume that is mounted on a node.
 *
 * @param volume {@code group/name}
 * @param checkpoint the storage checkpoint that is mounted; empty for the file system itself
 * @param lock whether the mount is locked with {@code mntlock}, so that a plain {@code umount} fails
 * @param lockKey the key of that lock; empty if the mount is not locked
 * @param primary the host that is the CFS primary; empty if unreadable or if this is not a cluster mount
 * @param options the mount options without the lock; empty in data stored by an earlier release. CFS refuses a mount
 *     whose options differ from those on other nodes.
 */
public record ClusterMount(
        String volume, String point, String checkpoint, boolean lock, String lockKey, String primary, String options) {

    public ClusterMount {
        options = options == null ? "" : options;
    }

    @JsonIgnore
    public boolean isCheckpoint() {
        return !checkpoint.isEmpty();
    }
}
