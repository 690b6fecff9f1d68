package io.quiesce.core.facts;

import org.jspecify.annotations.Nullable;

/**
 * One item that a {@link Remainder} names.
 *
 * @param what the item's identifier
 * @param disk the item's display name, or the disk that it uses; empty if unknown, null to show {@code what}
 * @param usedBy the type of the disk's user, such as {@code program}; null if the run waits for the disk itself
 * @param bytes an upper bound of the item's size; null if the storage does not report one
 */
public record RemainingItem(
        String what,
        @Nullable String disk,
        @Nullable String usedBy,
        @Nullable Long bytes) {

    String name() {
        return disk == null ? what : disk;
    }
}
