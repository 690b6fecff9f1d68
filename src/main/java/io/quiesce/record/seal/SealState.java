package io.quiesce.record.seal;

import io.quiesce.record.seal.chain.Stamp;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What this engine knows of the chain.
 *
 * @param verifiedAt when the latest verification began; null if there was none since the engine's start
 * @param verifiedUpTo the newest seal that it covered
 * @param verifying whether a verification is running now
 * @param faults one sentence for each fault that it found
 * @param last the newest seal in the database; null if nothing is sealed yet
 * @param unsealedEvents counts no further than {@value #MAX_UNSEALED}
 * @param keys the fingerprints of the keys that signed the verified seals
 * @param trouble why sealing or verifying fails; empty if both work
 */
public record SealState(
        Verdict verdict,
        @Nullable Instant verifiedAt,
        @Nullable Stamp verifiedUpTo,
        boolean verifying,
        List<String> faults,
        @Nullable Stamp last,
        long sealedEvents,
        int unsealedEvents,
        List<String> keys,
        String trouble) {

    public static final int MAX_UNSEALED = 1_000;

    public enum Verdict {
        UNVERIFIED,
        INTACT,
        /** The chain is consistent, but a signing key is not trusted. It belongs to a new engine or to a forger. */
        UNKNOWN_KEY,
        BROKEN
    }

    public SealState {
        faults = List.copyOf(faults);
        keys = List.copyOf(keys);
    }
}
