/** Shutdowns that two people approve before the power fails, since nobody may be there when it does. */
@NullMarked
package io.quiesce.automation.powerfailure;

import org.jspecify.annotations.NullMarked;
