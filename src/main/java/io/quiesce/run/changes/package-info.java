/** Stores what runs have changed on a cluster and not yet put back. It knows no stack, and asks no host. */
@NullMarked
package io.quiesce.run.changes;

import org.jspecify.annotations.NullMarked;
