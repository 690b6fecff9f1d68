/** The steps that flush volumes to the backend, and the consent to go on without a flush. */
@NullMarked
package io.quiesce.stacks.openvstorage.steps.flush;

import org.jspecify.annotations.NullMarked;
