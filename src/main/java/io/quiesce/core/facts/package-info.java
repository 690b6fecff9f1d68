/**
 * The types that describe a run's plan: its actions, findings, outstanding items and fingerprint.
 *
 * <p>Every stack uses these types, so this package may depend only on the JDK and {@code basics}.
 */
@NullMarked
package io.quiesce.core.facts;

import org.jspecify.annotations.NullMarked;
