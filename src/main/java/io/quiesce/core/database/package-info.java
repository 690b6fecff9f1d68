/**
 * Tells what kind of database this is, and what its errors mean: transient, closed, or not a lab's. It also makes an
 * H2 file survive a power cut. It knows no other package of ours but {@code basics}.
 *
 * <p>The stores bind parameters and map rows through {@link io.quiesce.core.database.SqlClient}. Code that a
 * migration runs keeps its own mapping, so that the migration does not change.
 */
@NullMarked
package io.quiesce.core.database;

import org.jspecify.annotations.NullMarked;
