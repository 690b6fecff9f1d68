/**
 * What people do to a run besides answering it: abort, retry, release its cluster lock, start the next one. It also
 * deletes old runs.
 */
@NullMarked
package io.quiesce.web.control;

import org.jspecify.annotations.NullMarked;
