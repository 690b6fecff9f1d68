/**
 * The health check: turns what the nodes answer into problems, and orders their repairs. If those fail, it collects
 * versions and logs for a bug report, and masks secrets and names.
 */
@NullMarked
package io.quiesce.stacks.openvstorage.health;

import org.jspecify.annotations.NullMarked;
