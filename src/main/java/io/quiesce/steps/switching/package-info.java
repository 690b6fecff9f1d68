/** The steps that shut hosts down and switch them on, and the one wait for power that all stacks use. */
@NullMarked
package io.quiesce.steps.switching;

import org.jspecify.annotations.NullMarked;
