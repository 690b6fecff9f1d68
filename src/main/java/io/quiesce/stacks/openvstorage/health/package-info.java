/** The health check: turns what the nodes answer into problems, and orders their repairs. */
@NullMarked
package io.quiesce.stacks.openvstorage.health;

import org.jspecify.annotations.NullMarked;
