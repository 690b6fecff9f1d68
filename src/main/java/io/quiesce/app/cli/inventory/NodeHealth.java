package io.quiesce.app.cli.inventory;

import io.quiesce.core.command.CommandResult.Reason;
import java.util.List;

/** What {@code check --connect} found at one node. */
record NodeHealth(String cluster, String node, Probe login, Probe sudo, Probe tools, Probe bmc) {

    enum Status {
        OK,
        WARNING,
        FAILED,
        /** Not applicable, as for a node without a BMC. */
        NONE,
        /** Not tested, because the login failed. */
        UNKNOWN
    }

    /** @param problem empty if there is none, as is the remedy */
    record Probe(Status status, String problem, String remedy) {

        static final Probe OK = new Probe(Status.OK, "", "");
        static final Probe NONE = new Probe(Status.NONE, "", "");
        static final Probe UNKNOWN = new Probe(Status.UNKNOWN, "", "");

        static Probe failed(String problem, String remedy) {
            return new Probe(Status.FAILED, problem, remedy);
        }
    }

    List<Probe> probes() {
        return List.of(login, sudo, tools, bmc);
    }

    boolean hasFailed() {
        return probes().stream().anyMatch(probe -> probe.status() == Status.FAILED);
    }

    static String remedy(Reason reason) {
        return switch (reason) {
            case HOST_KEY_UNKNOWN -> "Run 'quiesce inventory keyscan'.";
            case HOST_KEY_CHANGED ->
                "Find out why the host key differs. If the new one is right, remove the old one with 'ssh-keygen -R'.";
            case LOGIN_REFUSED -> "Check the user, its shell, and that it accepts the key.";
            case THROTTLED -> "Add the address of Quiesce or of its jump host to sshd's PerSourcePenaltyExemptList.";
            case NO_ALGORITHM -> "Allow a common algorithm on both sides. Reload sshd if you change its settings.";
            case REFUSED -> "Check the port, and that sshd runs.";
            case UNREACHABLE, SILENT -> "Check the address and the firewall, and that the host is up.";
            case NO_WAY -> "Check the host's name and its jump hosts.";
            default -> "Try again, and read the log of the host's sshd.";
        };
    }
}
