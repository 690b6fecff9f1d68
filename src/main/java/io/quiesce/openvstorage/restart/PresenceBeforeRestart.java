package io.quiesce.openvstorage.restart;

import io.quiesce.command.NodePresence;

/** The state of a node before the restart begins; {@code words} ends the sentence "ovs-m1 is …". */
public record PresenceBeforeRestart(NodePresence presence, String words) {}
