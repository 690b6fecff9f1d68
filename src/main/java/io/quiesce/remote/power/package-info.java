/**
 * Switches nodes on and off through their BMCs, and reads whether a node has power. The network alone cannot tell: a
 * host that hangs may look like a host that is off.
 *
 * <p>The protocols are Redfish, IPMI through {@code ipmitool}, and wake-on-LAN. It does not know SSH: the package
 * {@code app.start} supplies {@link ManagementHosts}.
 *
 * <ul>
 *   <li>A request to a BMC is a command with a line in the transcript, but no shell runs it.
 *   <li>Each request is sent at most once. After a timeout the BMC may have received the request. The step therefore
 *       reads the power state and does not ask again.
 *   <li>Every reader of a run can see the input of its commands. The command that passes the password to
 *       {@code ipmitool} on a management host therefore has no line of its own in the transcript.
 * </ul>
 */
@NullMarked
package io.quiesce.remote.power;

import org.jspecify.annotations.NullMarked;
