/** Service groups under VCS: their state, their dependencies, and the order in which they move. */
@NullMarked
package io.quiesce.stacks.vxvm.vcs;

import org.jspecify.annotations.NullMarked;
