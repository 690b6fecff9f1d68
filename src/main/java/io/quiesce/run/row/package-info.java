/**
 * The table {@code run}, with one row for each run. Lists, searches, metrics and retention read it, and not the
 * engine's history.
 */
@NullMarked
package io.quiesce.run.row;

import org.jspecify.annotations.NullMarked;
