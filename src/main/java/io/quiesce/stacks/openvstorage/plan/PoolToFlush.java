package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import java.util.List;

/** One vPool on one node: how its client reaches it, and the ids of the volumes owned there. */
public record PoolToFlush(String node, String vpool, String config, String storagedriver, List<String> volumes) {
    public PoolToFlush {
        volumes = List.copyOf(volumes);
    }

    public VPoolAccess access() {
        return new VPoolAccess(vpool, config, storagedriver);
    }
}
