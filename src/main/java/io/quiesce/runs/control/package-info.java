/**
 * What people do to a run besides answering it: abort, retry, give back its cluster, start the next one. It also
 * deletes old runs.
 */
@NullMarked
package io.quiesce.runs.control;

import org.jspecify.annotations.NullMarked;
