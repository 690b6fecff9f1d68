package io.quiesce.remote.power;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.SshAccess;

/** Runs {@code ipmitool} commands on management hosts, which are not nodes of a cluster. Thread-safe. */
@FunctionalInterface
public interface ManagementHosts {

    /**
     * Runs a read-only command on the host. The transcript does not record it, because its input is a password.
     *
     * @param host the management host and the login user
     * @param like the SSH access of the BMC's node, whose identity and known hosts are used
     */
    CommandResult run(JumpHost host, SshAccess like, Command command);
}
