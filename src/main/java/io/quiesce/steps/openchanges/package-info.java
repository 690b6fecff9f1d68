/** Probes the open changes that all stacks share, and keeps other changes away from a patch that still runs. */
@NullMarked
package io.quiesce.steps.openchanges;

import org.jspecify.annotations.NullMarked;
