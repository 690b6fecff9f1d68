/** Service groups under VCS: their state, their dependencies, and the order in which they move. */
@NullMarked
package io.quiesce.vxvm.vcs;

import org.jspecify.annotations.NullMarked;
