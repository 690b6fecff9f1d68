/**
 * The types for one command on one node: what runs, where it runs, and how it ended.
 *
 * <p>Nearly every other package uses these types, so this package may depend only on the JDK and {@code basics}.
 *
 * <ul>
 *   <li>A non-zero exit code is an answer. If the connection breaks after the command was sent, its effect is
 *       unknown.
 *   <li>A read-only command may run again at any time. A change starts once for its id. To learn how a change ended,
 *       the caller runs the same command again.
 *   <li>An answer that is truncated, or that no parser knows, never means "nothing there".
 * </ul>
 */
@NullMarked
package io.quiesce.core.command;

import org.jspecify.annotations.NullMarked;
