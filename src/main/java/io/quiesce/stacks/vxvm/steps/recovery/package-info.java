/** The steps that assess a recovery and wait for its end. */
@NullMarked
package io.quiesce.stacks.vxvm.steps.recovery;

import org.jspecify.annotations.NullMarked;
