/** The step of the status runbook. */
@NullMarked
package io.quiesce.vxvm.steps.status;

import org.jspecify.annotations.NullMarked;
