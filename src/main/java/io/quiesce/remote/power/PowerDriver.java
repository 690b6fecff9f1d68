package io.quiesce.remote.power;

import io.quiesce.core.command.CommandResult;
import java.time.Duration;

/** Sends the power requests for one node, by Redfish, IPMI or wake-on-LAN. Thread-safe. */
interface PowerDriver {

    /**
     * Sends one request and waits up to about {@code limit}. An interrupt ends the wait, and the flag is restored.
     *
     * @param id the command id, which identifies the request if it runs on a management host
     * @return on success, {@code Exited(0)} with a {@link PowerWord} or the requested UUID. On refusal, {@code Exited}
     *     with another code and the reason on stderr. Other results mean the same as for a shell command. Failures of
     *     the BMC or the network are returned, never thrown.
     */
    CommandResult ask(PowerRequest request, String id, Duration limit);
}
