/**
 * Hashes, JSON, background threads and durations in words.
 *
 * <p>Every package may use these, so this package depends only on the JDK and Jackson.
 */
@NullMarked
package io.quiesce.basics;

import org.jspecify.annotations.NullMarked;
