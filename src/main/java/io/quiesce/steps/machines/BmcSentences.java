package io.quiesce.steps.machines;

import org.jspecify.annotations.Nullable;

/** Explains why a BMC is not used to switch a node. The {@code place} is the BMC's address. */
final class BmcSentences {

    private BmcSentences() {}

    static String cutsAnother(@Nullable String place, String owner, String node) {
        return "the BMC at %s belongs to %s. Cut the power of %s by hand, switch it on again, and retry"
                .formatted(place, owner, node);
    }

    static String mayCutAnother(@Nullable String place, String node) {
        return "the BMC at %s is not yet verified for this node. Cut the power of %s by hand, and retry"
                .formatted(place, node);
    }

    static String switchesAnotherOn(@Nullable String place, String owner, String node) {
        return "the BMC at %s belongs to %s, so you must power %s on manually".formatted(place, owner, node);
    }
}
