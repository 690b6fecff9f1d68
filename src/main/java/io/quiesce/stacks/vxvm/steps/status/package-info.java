/** The step of the status runbook. */
@NullMarked
package io.quiesce.stacks.vxvm.steps.status;

import org.jspecify.annotations.NullMarked;
