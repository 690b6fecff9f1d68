/** The steps that patch and reboot the hosts of any stack. A reboot is sent once, and proved by a new boot id. */
@NullMarked
package io.quiesce.steps.reboot;

import org.jspecify.annotations.NullMarked;
