package io.quiesce.record.seal.chain;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of verifying a chain.
 *
 * @param faults the first {@value #MAX_FAULTS}; empty if the chain is intact
 * @param head the newest seal that could be read
 * @param records how many records are present
 * @param removedRuns how many runs the clean-up has removed
 * @param keys the fingerprints of the keys that have signed
 */
public record Verification(
        List<SealFault> faults, @Nullable Stamp head, long events, long records, long removedRuns, List<String> keys) {

    public static final int MAX_FAULTS = 100;

    public Verification {
        faults = faults.stream().limit(MAX_FAULTS).toList();
        keys = List.copyOf(keys);
    }

    /** Whether trusting further keys would make the chain intact. A full list of faults may hide others. */
    public boolean lacksOnlyKeys() {
        return !faults.isEmpty()
                && faults.size() < MAX_FAULTS
                && faults.stream().allMatch(fault -> fault.kind() == SealFault.Kind.UNKNOWN_KEY);
    }

    public Verification with(List<SealFault> otherFaults) {
        return new Verification(otherFaults, head, events, records, removedRuns, keys);
    }
}
