package io.quiesce.vxvm.steps;

import io.quiesce.command.Target;

/**
 * The node to restore and the record of its leave.
 *
 * @param host the node's host name; empty if unknown
 */
record NodeToRestore(Target node, String host, LeaveRecord record) {}
