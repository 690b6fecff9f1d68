/** A simulated Redfish BMC: sessions, power actions and faults, without the HTTP server around it. */
@NullMarked
package io.quiesce.lab.bmc;

import org.jspecify.annotations.NullMarked;
