/**
 * The host check of all stacks: identity, boot id, clock, tools and BMC. It keeps a change from reaching the wrong
 * machine.
 */
@NullMarked
package io.quiesce.steps.machines;

import org.jspecify.annotations.NullMarked;
