/** The steps that a reboot adds between a clean leave and a rejoin, and the guards of the reboot itself. */
@NullMarked
package io.quiesce.stacks.vxvm.steps.reboot;

import org.jspecify.annotations.NullMarked;
