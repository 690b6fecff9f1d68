/** Starts and ends the runs that hold no cluster lock: plan-only runs and status runs. */
@NullMarked
package io.quiesce.runbooks.readonly;

import org.jspecify.annotations.NullMarked;
