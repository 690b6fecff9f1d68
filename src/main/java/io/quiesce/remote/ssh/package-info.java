/**
 * Runs commands on hosts over SSH: sessions, host keys and logins, read-only commands attached to their connection,
 * and detached jobs.
 *
 * <p>No message or log line holds a private key or a passphrase.
 *
 * <p>It must not know Camunda, the
 * database or the web. Only {@code app.start} may know this package: other callers could send a command without a line in
 * the transcript. A host's output goes to the caller, never into the log.
 *
 * <ul>
 *   <li>Each command has its id in its environment, and all its children inherit this mark. So the runner finds every
 *       process of a command, even one that called {@code setsid}.
 *   <li>A process group would lose such a child, and a closed connection ends no process. Control groups need root,
 *       and hosts with upstart do not use them.
 *   <li>The runner may miss a daemon that was started with {@code env -i}, which removes the mark.
 *   <li>A read-only command on a silent host can end some 20 s after its deadline. The runner first opens a new
 *       connection, to end the command there.
 * </ul>
 */
@NullMarked
package io.quiesce.remote.ssh;

import org.jspecify.annotations.NullMarked;
