package io.quiesce.core.command;

/** A listener that learns the state of a node as soon as the node has been probed. */
@FunctionalInterface
public interface PresenceListener {

    /** Reports the node's state. It is {@link NodePresence#DOWN} only if the BMC, if any, agrees. */
    void saw(Target target, NodePresence presence);

    /** Reports that a node which was just seen down went off because a run shut it down. */
    default void wasShutDown(Target target) {}
}
