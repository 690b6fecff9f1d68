/** Volumes and vPools: their state, their clients, and how much of them is not yet in the backend. */
@NullMarked
package io.quiesce.stacks.openvstorage.volumes;

import org.jspecify.annotations.NullMarked;
