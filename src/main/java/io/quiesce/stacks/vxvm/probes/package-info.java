/** The read-only commands that ask one member for its whole state. */
@NullMarked
package io.quiesce.stacks.vxvm.probes;

import org.jspecify.annotations.NullMarked;
