/** The steps that run an editor's commands: once, with checks before and after, or repeatedly in a wait. */
@NullMarked
package io.quiesce.steps.drawn;

import org.jspecify.annotations.NullMarked;
