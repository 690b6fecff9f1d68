/** The plan and the findings of a restart, and the comparison with the state before the shutdown. */
@NullMarked
package io.quiesce.stacks.openvstorage.restart;

import org.jspecify.annotations.NullMarked;
