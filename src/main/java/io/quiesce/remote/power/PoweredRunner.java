package io.quiesce.remote.power;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Sends power commands to the node's BMC, and passes all other commands to the shell runner.
 *
 * <p>A power request is sent at most once, on the caller's thread. An interrupt or the deadline ends the wait, but a
 * request that was sent may still take effect.
 */
public final class PoweredRunner implements CommandRunner {

    private final CommandRunner shells;
    private final Inventory inventory;
    private final PowerDrivers drivers;

    /** @param shells runs everything that is not for a BMC */
    public PoweredRunner(CommandRunner shells, Inventory inventory, PowerDrivers drivers) {
        this.shells = shells;
        this.inventory = inventory;
        this.drivers = drivers;
    }

    /**
     * Runs a command in the node's shell, or asks its BMC.
     *
     * @throws IllegalArgumentException if the line of a power command is not a known request
     */
    @Override
    public CommandResult run(Target target, Command command) {
        if (command.kind() != Command.Kind.POWER) {
            return shells.run(target, command);
        }
        PowerRequest request = PowerRequest.parse(command.line()).orElseThrow(() -> unknownRequest(command));
        Optional<Node> node = inventory.cluster(target.cluster()).flatMap(cluster -> cluster.node(target.node()));
        if (node.isEmpty()) {
            return NotStarted.noSuchNode(target);
        }
        PowerDriver driver = drivers.driverFor(node.get());
        if (Thread.currentThread().isInterrupted()) {
            String why = "cancelled before the BMC of " + target + " was asked";
            return new NotStarted(Reason.CANCELLED, why);
        }
        return driver.ask(request, command.id(), command.deadline());
    }

    private static IllegalArgumentException unknownRequest(Command command) {
        List<String> lines =
                Arrays.stream(PowerRequest.values()).map(PowerRequest::line).toList();
        return new IllegalArgumentException(
                "a BMC was asked for '%s', expected one of %s".formatted(command.line(), lines));
    }

    /** Concerns only shell commands, because a BMC stores no results. */
    @Override
    public void forget(Target target, String id) {
        shells.forget(target, id);
    }

    @Override
    public CommandResult stop(Target target, String idPrefix) {
        return shells.stop(target, idPrefix);
    }
}
