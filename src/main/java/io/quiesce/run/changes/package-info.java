/**
 * Stores the open changes: what runs have changed on a cluster and not yet undone, such as a stopped application. It
 * knows no stack, and contacts no host.
 */
@NullMarked
package io.quiesce.run.changes;

import org.jspecify.annotations.NullMarked;
