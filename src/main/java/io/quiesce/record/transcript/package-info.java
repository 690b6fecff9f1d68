/**
 * The evidence of a run: commands with their output, samples, what people decided, notes, bug reports and the path
 * taken. Append-only.
 *
 * <ul>
 *   <li>The engine commits a transcript line before it sends the command. So no host gets a command while the database
 *       is unavailable.
 *   <li>The same transaction checks that this engine still owns the step. An engine that the others presumed dead
 *       cannot write a line.
 *   <li>All other writes of a step go through {@link io.quiesce.record.transcript.Transcript#write}, whatever the
 *       table. They are committed only if this engine still owns the step.
 *   <li>A change is over when its exit code arrived, or when a later stop left 0 processes. Missing files on the host
 *       prove nothing, because the engine removes them when the step ends.
 *   <li>The column {@code kept} says that a host may still keep the job files of a change. An engine that was killed
 *       cannot remember this.
 *   <li>A repeated read-only command stores only the changed lines, with references to the earlier output. A drain
 *       would fill the disk otherwise. The output of a change is never shortened this way.
 *   <li>People find runs by the beginnings of words. To search for any part of a text, the database would have to read
 *       every output. With a million commands an H2 file needs minutes for that.
 *   <li>These words are in a table, not in a Lucene index. Each engine would need its own index, and a database backup
 *       would lack it. The full-text searches of H2 and PostgreSQL would find different runs.
 *   <li>The SQL of all packages has to run on H2 and on PostgreSQL. The tests use both.
 * </ul>
 */
@NullMarked
package io.quiesce.record.transcript;

import org.jspecify.annotations.NullMarked;
