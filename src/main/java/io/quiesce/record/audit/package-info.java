/**
 * The audit log: who did what, in one append-only table, and as one JSON line for each event in a file for a SIEM.
 *
 * <p>This package knows only JDBC. Each source builds and records its own events. No event holds a secret, a command
 * line or a host's output.
 */
@NullMarked
package io.quiesce.record.audit;

import org.jspecify.annotations.NullMarked;
