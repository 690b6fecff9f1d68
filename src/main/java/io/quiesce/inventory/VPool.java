package io.quiesce.inventory;

/**
 * A vPool of an Open vStorage cluster.
 *
 * @param mount the mount point on the nodes that serve the vPool
 * @param config the client's configuration: a file path or, in later Open vStorage releases, a configuration URL
 */
public record VPool(String name, String mount, String config) {

    public VPool {
        Names.require("vPool", name);
    }
}
