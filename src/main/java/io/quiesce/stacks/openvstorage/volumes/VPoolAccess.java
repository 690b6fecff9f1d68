package io.quiesce.stacks.openvstorage.volumes;

import io.quiesce.inventory.VPool;

/**
 * How one node's client reaches one vPool.
 *
 * @param config a file's path or a configuration URL
 * @param storagedriver the node's storagedriver id in this vPool
 * @param mount the vPool's mount point on the node; empty if the caller needs no disk names
 */
public record VPoolAccess(String vpool, String config, String storagedriver, String mount) {

    public VPoolAccess(String vpool, String config, String storagedriver) {
        this(vpool, config, storagedriver, "");
    }

    /**
     * Returns the access for the node with this machine id. If each node has its own configuration URL, the
     * inventory has the placeholder {@code {storagedriver}} in it, which this method fills in.
     */
    public static VPoolAccess of(VPool vpool, String machineId) {
        String storagedriver = vpool.name() + machineId;
        String config = vpool.config().replace("{storagedriver}", storagedriver);
        return new VPoolAccess(vpool.name(), config, storagedriver, vpool.mount());
    }
}
