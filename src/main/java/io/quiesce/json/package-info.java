/**
 * Reads and writes JSON.
 *
 * <p>This package depends only on Jackson.
 */
@NullMarked
package io.quiesce.json;

import org.jspecify.annotations.NullMarked;
