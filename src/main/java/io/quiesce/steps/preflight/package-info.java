/** The pre-flight checks of a runbook without Java, and the plan of its drawn steps. */
@NullMarked
package io.quiesce.steps.preflight;

import org.jspecify.annotations.NullMarked;
