/**
 * Operations on any host, whatever its storage: shutting it down, and halting and starting its applications.
 *
 * <p>The package may know {@code command}, {@code inventory} and {@code plan}, and neither the engine nor the database.
 */
@NullMarked
package io.quiesce.hosts;

import org.jspecify.annotations.NullMarked;
