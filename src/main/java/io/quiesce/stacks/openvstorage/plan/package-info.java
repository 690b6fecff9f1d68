/**
 * The plans and findings of a shutdown, for the whole environment or for one node, and of a restart. A restart is also
 * compared with the state before the shutdown.
 */
@NullMarked
package io.quiesce.stacks.openvstorage.plan;

import org.jspecify.annotations.NullMarked;
