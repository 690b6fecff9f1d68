/** Reads the commands, decisions, notes and timeline of one run. */
@NullMarked
package io.quiesce.web.evidence;

import org.jspecify.annotations.NullMarked;
