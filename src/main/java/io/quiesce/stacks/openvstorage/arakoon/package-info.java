/** Arakoon clusters, and whether they keep their quorum without a node. */
@NullMarked
package io.quiesce.stacks.openvstorage.arakoon;

import org.jspecify.annotations.NullMarked;
