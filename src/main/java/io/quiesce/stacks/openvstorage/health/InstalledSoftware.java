package io.quiesce.stacks.openvstorage.health;

import io.quiesce.record.mask.Mask;
import java.util.Map;
import java.util.Optional;

/**
 * The software on one node.
 *
 * @param system the name and version of the operating system; empty if they could not be read
 * @param kernel the running kernel; empty if it could not be read
 * @param packages versions by package
 * @param fault why no packages were found; empty if some were
 */
public record InstalledSoftware(
        Optional<String> system, Optional<String> kernel, Map<String, String> packages, Optional<String> fault) {
    public InstalledSoftware {
        packages = Map.copyOf(packages);
    }

    InstalledSoftware masked(Mask mask) {
        return new InstalledSoftware(system, kernel, packages, fault.map(mask::apply));
    }
}
