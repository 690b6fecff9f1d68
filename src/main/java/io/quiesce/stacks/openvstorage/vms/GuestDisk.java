package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.inventory.VPool;
import org.springframework.util.StringUtils;

/**
 * A disk or a loaded CD in the definition of a virtual machine.
 *
 * @param source a path, or the name of a volume that is reached over the network or through a storage pool
 */
public record GuestDisk(String source, Access access) {

    /** How the guest uses the disk. */
    public enum Access {
        EXCLUSIVE,
        /** It writes, and expects other guests to write too. */
        SHAREABLE,
        READ_ONLY
    }

    /** A source that is not a path, such as an Edge volume, does not name its vPool, and so may be on any of them. */
    public boolean mayLieOn(VPool vpool) {
        return pathOn(vpool).startsWith(vpool.mount() + "/");
    }

    /** Returns the disk's path, given that it lies on this vPool. The Edge protocol omits the file's extension. */
    String pathOn(VPool vpool) {
        String path =
                source.startsWith("/") ? source : vpool.mount() + "/" + source.replaceFirst("\\.raw$", "") + ".raw";
        return StringUtils.cleanPath(path.replaceAll("/+", "/"));
    }
}
