/**
 * The records and settings that the steps of a leave and a rejoin share. The records' JSON is a stored format.
 *
 * <p>{@code GroupRound} sends the requests for service groups that the plan shows. Before each, {@code MountGuard}
 * checks who uses the mounts that VCS would unmount, on whichever node.
 */
@NullMarked
package io.quiesce.stacks.vxvm.steps.state;

import org.jspecify.annotations.NullMarked;
