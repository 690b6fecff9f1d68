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
 * @param options the mount options without the lock; empty in older records. CFS refuses a mount
 *     whose options differ from those on other nodes. For a bind mount, the flags to set after binding; empty if it
 *     has those of its source.
 * @param bindSource the absolute path that is bound to {@code point}; empty for an ordinary mount, and in
 *     older records. A bind mount has no lock and no primary of its own.
 */
public record ClusterMount(
        String volume,
        String point,
        String checkpoint,
        boolean lock,
        String lockKey,
        String primary,
        String options,
        String bindSource) {

    public ClusterMount {
        options = options == null ? "" : options;
        bindSource = bindSource == null ? "" : bindSource;
    }

    /** Creates an ordinary mount. */
    public ClusterMount(
            String volume,
            String point,
            String checkpoint,
            boolean lock,
            String lockKey,
            String primary,
            String options) {
        this(volume, point, checkpoint, lock, lockKey, primary, options, "");
    }

    @JsonIgnore
    public boolean isBind() {
        return !bindSource.isEmpty();
    }

    @JsonIgnore
    public boolean isCheckpoint() {
        return !checkpoint.isEmpty();
    }
}
