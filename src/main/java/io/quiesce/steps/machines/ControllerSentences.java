package io.quiesce.steps.machines;

import org.jspecify.annotations.Nullable;

/** Says why a controller is not used to switch a node. A place is the address of a controller. */
final class ControllerSentences {

    private ControllerSentences() {}

    static String cutsAnother(@Nullable String place, String owner, String node) {
        return "the BMC at %s belongs to %s. Cut the power of %s by hand, switch it on again, and retry"
                .formatted(place, owner, node);
    }

    static String mayCutAnother(@Nullable String place, String node) {
        return "nothing proves yet that the BMC at %s is its own. Cut the power of %s by hand, and retry"
                .formatted(place, node);
    }

    static String switchesAnotherOn(@Nullable String place, String owner, String node) {
        return "the BMC at %s belongs to %s, so a person has to switch %s on".formatted(place, owner, node);
    }
}
