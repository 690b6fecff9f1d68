package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;

/**
 * The node to restore and the record of its leave.
 *
 * @param host the node's host name; empty if unknown
 */
record NodeToRestore(Target node, String host, LeaveRecord record) {}
