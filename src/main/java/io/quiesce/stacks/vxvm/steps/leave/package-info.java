/** The steps of a clean leave, from its pre-flight checks to its proof. */
@NullMarked
package io.quiesce.stacks.vxvm.steps.leave;

import org.jspecify.annotations.NullMarked;
