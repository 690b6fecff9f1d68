/**
 * The steps that patch, reboot, shut down and switch on the hosts of any stack, and the one wait for power that all
 * stacks use. A reboot is sent once, and proved by a new boot id.
 */
@NullMarked
package io.quiesce.steps.power;

import org.jspecify.annotations.NullMarked;
