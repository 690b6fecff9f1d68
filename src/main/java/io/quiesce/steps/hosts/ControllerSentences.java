package io.quiesce.steps.hosts;

import org.jspecify.annotations.Nullable;

/** Words the {@link ControllerFindings}. A place is the address of a controller. */
final class ControllerSentences {

    private ControllerSentences() {}

    static String cannotTellOff(@Nullable String place, String owner) {
        return "The controller at %s belongs to %s. Whether this node is off, it cannot tell.".formatted(place, owner);
    }

    static String wrongInInventory(@Nullable String place, String owner) {
        return "The controller at %s belongs to %s. Correct the inventory.".formatted(place, owner);
    }

    static String unproved(String nodes, String proved) {
        return "Nothing proves yet that the controllers of %s are their own. A person has to cut the power there. Proved: %s."
                .formatted(nodes, proved);
    }

    static String cutsAnother(@Nullable String place, String owner, String node) {
        return "the controller at %s belongs to %s. Cut the power of %s by hand, switch it on again, and retry"
                .formatted(place, owner, node);
    }

    static String mayCutAnother(@Nullable String place, String node) {
        return "nothing proves yet that the controller at %s is its own. Cut the power of %s by hand, and retry"
                .formatted(place, node);
    }

    static String switchesAnotherOn(@Nullable String place, String owner, String node) {
        return "the controller at %s belongs to %s, so a person has to switch %s on".formatted(place, owner, node);
    }

    static String controllerTellsNothing(@Nullable String place, String why, String consequence) {
        return "The controller at %s tells nothing: %s. So %s.".formatted(place, why, consequence);
    }

    static String contradicted(String node, @Nullable String place, String owner) {
        return "%s answers, and the controller at %s says that it is off. So this is the controller of %s. Correct the inventory."
                .formatted(node, place, owner);
    }
}
