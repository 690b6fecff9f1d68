package io.quiesce.stacks.openvstorage.vms;

import io.quiesce.inventory.VPool;
import java.util.List;
import java.util.Optional;
import org.springframework.util.StringUtils;

/**
 * A disk, a backing file or a loaded CD in the definition of a virtual machine.
 *
 * @param source a path, or the name of a volume that is reached over the network or through a storage pool
 * @param server what has the source, such as an NFS server's address or {@code rbd}. Empty for a file of the guest's
 *     node or of a vPool, and for an Edge volume
 */
public record GuestDisk(String source, Access access, String server) {
    /** The server of a volume whose storage pool has no known path. */
    static final String POOL = "pool";

    /** How the guest uses the disk. */
    public enum Access {
        EXCLUSIVE,
        /** It writes, and expects other guests to write too. */
        SHAREABLE,
        /** It is the base of an overlay, which any write to it corrupts. */
        BACKING,
        READ_ONLY
    }

    public GuestDisk {
        // a stored plan may lack this field
        server = server == null ? "" : server;
    }

    /** A source that is not a path, such as an Edge volume, does not name its vPool, and so may be on any of them. */
    public boolean mayLieOn(VPool vpool) {
        return server.equals(POOL) || pathOn(vpool).isPresent();
    }

    public boolean liesOnNfs() {
        return !server.isEmpty() && source.startsWith("/");
    }

    /** Returns the names by which all nodes know the disk; none for a file that only its own node has. */
    List<String> sharedNames(List<VPool> vpools) {
        List<String> paths =
                vpools.stream().flatMap(vpool -> pathOn(vpool).stream()).toList();
        return paths.isEmpty() && !server.isEmpty() ? List.of(label()) : paths;
    }

    /** Whether one of two guests would corrupt this disk for the other. */
    boolean clashesWith(GuestDisk same) {
        return access == Access.EXCLUSIVE || access != same.access;
    }

    String label() {
        return server.isEmpty() ? source : server + ":" + source;
    }

    /** Returns the disk's path, if it may lie on this vPool. The Edge protocol omits the file's extension. */
    private Optional<String> pathOn(VPool vpool) {
        String path = source.startsWith("/") || !server.isEmpty() ? source : edgePath(vpool.mount(), source);
        return Optional.of(StringUtils.cleanPath(path.replaceAll("/+", "/")))
                .filter(clean -> clean.startsWith(vpool.mount() + "/"));
    }

    static String edgePath(String mount, String volume) {
        return mount + "/" + volume.replaceFirst("\\.raw$", "") + ".raw";
    }
}
