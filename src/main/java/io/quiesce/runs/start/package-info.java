/** A runbook's start form, as our own page shows it. */
@NullMarked
package io.quiesce.runs.start;

import org.jspecify.annotations.NullMarked;
