/** The steps of a clean leave, from its pre-flight checks to its proof. */
@NullMarked
package io.quiesce.vxvm.steps.leave;

import org.jspecify.annotations.NullMarked;
