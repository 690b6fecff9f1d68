/**
 * What steps have proved, as tables: a row for each flushed volume, or for each member that confirmed a leave.
 *
 * <p>Results are evidence for people. No step decides by them.
 */
@NullMarked
package io.quiesce.record.results;

import org.jspecify.annotations.NullMarked;
