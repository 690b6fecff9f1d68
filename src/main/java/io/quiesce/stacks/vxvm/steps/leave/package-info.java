/**
 * The steps of a clean leave, from its pre-flight checks to its proof, and those that a reboot adds after it.
 */
@NullMarked
package io.quiesce.stacks.vxvm.steps.leave;

import org.jspecify.annotations.NullMarked;
