/** The pre-flight checks of a shutdown, the quorum guard, and the steps that power nodes off. */
@NullMarked
package io.quiesce.stacks.openvstorage.steps.shutdown;

import org.jspecify.annotations.NullMarked;
