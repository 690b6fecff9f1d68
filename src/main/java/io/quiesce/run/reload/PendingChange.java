package io.quiesce.run.reload;

/**
 * A change of the inventory that waits until a lock is released.
 *
 * @param name the cluster or site
 * @param removed whether the file no longer has it
 */
public record PendingChange(String name, boolean removed) {

    public String sentence() {
        return "The %s of %s waits until its run has released the lock."
                .formatted(removed ? "removal" : "change", name);
    }
}
