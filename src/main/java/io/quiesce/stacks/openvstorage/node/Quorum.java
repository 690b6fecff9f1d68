package io.quiesce.stacks.openvstorage.node;

/**
 * How many members a decision needs: strictly more than half. Exactly half is not enough. Source:
 * doc/getting_started.rst of Arakoon.
 *
 * @param members the number of members, up or down; at least 1
 */
public record Quorum(int members, int healthy) {

    public Quorum {
        if (members < 1 || healthy < 0 || healthy > members) {
            throw new IllegalArgumentException(
                    "%d healthy of %d members, expected 0 to members, and at least one member"
                            .formatted(healthy, members));
        }
    }

    /** Whether more than half are healthy. */
    public boolean holds() {
        return healthy * 2 > members;
    }
}
