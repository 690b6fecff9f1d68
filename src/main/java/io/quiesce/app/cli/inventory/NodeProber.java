package io.quiesce.app.cli.inventory;

import io.quiesce.app.cli.inventory.NodeHealth.Probe;
import io.quiesce.app.cli.inventory.NodeHealth.Status;
import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Stack;
import io.quiesce.remote.power.ManagementHosts;
import io.quiesce.remote.power.Power;
import io.quiesce.remote.power.PowerState;
import io.quiesce.steps.machines.HostTools;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Tries a node's login, sudo, tools and BMC. It only reads. Thread-safe. */
@Sends(value = "id -u", source = "POSIX", seen = "9.1")
final class NodeProber {

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final Command USER_ID =
            Command.readOnly("user-id", "id -u", DEADLINE).describedAs("Check the login user");

    private final CommandRunner withoutSudo;
    private final CommandRunner asConfigured;
    private final ManagementHosts managementHosts;

    /** The login is tried without sudo first, so that the faults of the two can be told apart. */
    NodeProber(CommandRunner withoutSudo, CommandRunner asConfigured, ManagementHosts managementHosts) {
        this.withoutSudo = withoutSudo;
        this.asConfigured = asConfigured;
        this.managementHosts = managementHosts;
    }

    NodeHealth probe(Target target, Node node, Stack stack) {
        CommandResult id = withoutSudo.run(target, USER_ID);
        Probe login = login(id);
        boolean isIn = login.status() == Status.OK;
        Probe sudo = isIn ? sudo(target, node, id) : Probe.UNKNOWN;
        boolean throughSudo = node.ssh().sudo() && sudo.status() == Status.OK;
        StackPrograms programs = StackPrograms.of(stack, node.roles());
        Probe tools = isIn ? tools(target, programs, throughSudo ? asConfigured : withoutSudo) : Probe.UNKNOWN;
        return new NodeHealth(target.cluster(), target.node(), login, sudo, tools, bmc(target, node, isIn));
    }

    private static boolean isRoot(CommandResult id) {
        return id instanceof Exited exited
                && exited.ok()
                && exited.out().text().strip().equals("0");
    }

    private static Probe login(CommandResult id) {
        if (id instanceof Exited) {
            return Probe.OK;
        }
        return failed(why(id), NodeHealth.remedy(id instanceof NotStarted not ? not.reason() : Reason.BROKEN));
    }

    private Probe sudo(Target target, Node node, CommandResult ownId) {
        if (!node.ssh().sudo()) {
            return isRoot(ownId)
                    ? Probe.NONE
                    : new Probe(
                            Status.WARNING,
                            "commands do not run as root, which a shutdown or a reboot needs",
                            "Set sudo: true.");
        }
        CommandResult id = asConfigured.run(target, USER_ID);
        if (isRoot(id)) {
            return Probe.OK;
        }
        String user = node.ssh().user();
        return id instanceof Exited exited && exited.ok()
                ? failed(
                        "sudo does not run commands as root",
                        "Allow %s to run commands as root in sudoers.".formatted(user))
                : failed(why(id), "Give %s sudo without a password.".formatted(user));
    }

    private static Probe tools(Target target, StackPrograms programs, CommandRunner runner) {
        Reading<List<Finding>> reading = HostTools.lackingReadOnly(target, runner);
        if (reading instanceof Reading.NotRead<List<Finding>> unread) {
            return failed(unread.why(), NodeHealth.remedy(Reason.BROKEN));
        }
        List<Finding> lacking = reading.orElseThrow();
        return lacking.isEmpty()
                ? programs.check(target, runner)
                : failed(
                        lacking.stream().map(Finding::text).collect(Collectors.joining(" ")),
                        "Install or fix what is missing.");
    }

    private Probe bmc(Target target, Node node, boolean answers) {
        if (!node.canShowItsPower()) {
            return Probe.NONE;
        }
        String besides = "its certificate. If that is self-signed, name a copy under 'certificate'";
        if (node.power().orElse(null) instanceof Bmc.Ipmi ipmi) {
            Probe login = ipmi.through()
                    .map(host -> login(managementHosts.run(host, node.ssh(), USER_ID)))
                    .orElse(Probe.OK);
            if (login.status() != Status.OK) {
                return login;
            }
            besides = "that ipmitool is installed";
        }
        PowerState state = new Power(asConfigured).read(target);
        if (state instanceof PowerState.PowerUnknown unknown) {
            return failed(
                    unknown.why(),
                    unknown.loginRefused()
                            ? "Check the BMC's user and password."
                            : "Check the BMC's address, the route to it, and %s.".formatted(besides));
        }
        return answers && state instanceof PowerState.Off
                ? failed(
                        "the node answers, but the BMC at %s reports off".formatted(node.bmcAddress()),
                        "Correct the BMC's address: it belongs to another machine.")
                : Probe.OK;
    }

    private static String why(CommandResult result) {
        return result instanceof NotStarted not ? not.why() : Reading.endingText(result);
    }

    private static Probe failed(String problem, String remedy) {
        return Probe.failed(SecretMask.KNOWN.hide(problem), remedy);
    }
}
