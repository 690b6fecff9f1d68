package io.quiesce.remote.power;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.SshAccess;
import java.time.Duration;
import java.util.List;

/**
 * {@code ipmitool} on a management host.
 *
 * <p>The password is sent on standard input, because every user of the host can see arguments.
 * {@code IPMITOOL_PASSWORD} is unset because it would override {@code IPMI_PASSWORD}.
 */
record RemoteIpmitool(ManagementHosts hosts, JumpHost host, SshAccess like) implements Ipmitool {

    private static final String WITH_PASSWORD = "unset IPMITOOL_PASSWORD; IPMI_PASSWORD=$(cat) ";

    @Override
    public CommandResult run(String id, List<String> arguments, Secret password, Duration limit) {
        String line = WITH_PASSWORD + CommandLine.build("ipmitool", arguments);
        return hosts.run(host, like, Command.readOnly(id, line, limit).withInput(password.revealed()));
    }

    @Override
    public String toString() {
        return "the management host " + host.host();
    }
}
