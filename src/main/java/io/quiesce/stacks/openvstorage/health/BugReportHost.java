package io.quiesce.stacks.openvstorage.health;

import io.quiesce.record.mask.Mask;

/** One node of the environment. */
public record BugReportHost(String name, String role, String release, String init, InstalledSoftware installed) {

    BugReportHost masked(Mask mask) {
        return new BugReportHost(mask.apply(name), role, release, init, installed.masked(mask));
    }
}
