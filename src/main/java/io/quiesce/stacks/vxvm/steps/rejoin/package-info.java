/**
 * The steps that wait for a recovery, and bring a node back into the cluster with its mounts and service groups.
 */
@NullMarked
package io.quiesce.stacks.vxvm.steps.rejoin;

import org.jspecify.annotations.NullMarked;
