/** Reads the commands, decisions, notes and timeline of one run. */
@NullMarked
package io.quiesce.runs.evidence;

import org.jspecify.annotations.NullMarked;
