/** Decides from the answers of the nodes whether a CVM cluster serves data. Pure. */
@NullMarked
package io.quiesce.stacks.vxvm.status;

import org.jspecify.annotations.NullMarked;
