/**
 * Hashes, JSON, background threads, durations in words, and the masking of secrets.
 *
 * <p>Every package may use these, so this package depends only on the JDK and Jackson.
 */
@NullMarked
package io.quiesce.core.basics;

import org.jspecify.annotations.NullMarked;
