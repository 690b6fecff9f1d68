package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.record.transcript.Sample;
import java.util.Set;

/**
 * The volumes, as {@code vpool/id}, that two people agreed to leave unflushed.
 *
 * @param unflushed the volumes that the last sample of the flush found unflushed
 */
public record FlushConsent(Set<String> covered, Set<String> unflushed) {

    public static final FlushConsent NONE = new FlushConsent(Set.of(), Set.of());

    public FlushConsent {
        covered = Set.copyOf(covered);
        unflushed = Set.copyOf(unflushed);
    }

    /** Counts the volumes of the last sample that the consent does not cover, including any that it did not name. */
    public long uncovered(Sample last) {
        return Math.max(
                0, last.left() - unflushed.stream().filter(covered::contains).count());
    }
}
