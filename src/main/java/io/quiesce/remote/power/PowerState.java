package io.quiesce.remote.power;

/** A node's power state, as its BMC reports it. An unknown state never counts as off. */
public sealed interface PowerState {

    /** The node has power. Whether its system has started is another question. */
    record On() implements PowerState {}

    /** The node has no power, so none of its processes is left. */
    record Off() implements PowerState {}

    /** The node is powering on or off. A node that is powering off does not count as off yet. */
    record Changing(Towards towards) implements PowerState {}

    enum Towards {
        ON,
        OFF
    }

    /**
     * The BMC did not answer, or its answer was not understood.
     *
     * @param why one clause for an operator, without a full stop; it names the BMC, never a secret
     * @param loginRefused whether Quiesce cannot log in to the BMC; waiting does not help, a person must fix it
     */
    record PowerUnknown(String why, boolean loginRefused) implements PowerState {
        public PowerUnknown(String why) {
            this(why, false);
        }
    }
}
