package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.command.NodePresence;

/** The state of a node before the restart begins; {@code words} ends the sentence "ovs-m1 is …". */
public record PresenceBeforeRestart(NodePresence presence, String words) {}
