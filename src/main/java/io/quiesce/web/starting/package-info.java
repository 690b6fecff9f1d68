/** A runbook's start form, as our own page shows it. */
@NullMarked
package io.quiesce.web.starting;

import org.jspecify.annotations.NullMarked;
