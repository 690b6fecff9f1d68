/** The plan and the findings of a shutdown, for the whole environment or for one node. */
@NullMarked
package io.quiesce.stacks.openvstorage.shutdown;

import org.jspecify.annotations.NullMarked;
