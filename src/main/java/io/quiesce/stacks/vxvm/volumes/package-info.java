/** Disk groups, shared volumes and mounts, and what holds them open. */
@NullMarked
package io.quiesce.stacks.vxvm.volumes;

import org.jspecify.annotations.NullMarked;
