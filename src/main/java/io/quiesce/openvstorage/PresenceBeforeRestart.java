package io.quiesce.openvstorage;

import io.quiesce.command.NodePresence;

/**
 * The state of a node before the restart begins.
 *
 * @param words the state as the end of a sentence: "ovs-m1 is …"
 */
public record PresenceBeforeRestart(NodePresence presence, String words) {}
