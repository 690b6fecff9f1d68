package io.quiesce.inventory;

import java.time.Duration;
import java.util.Optional;

/**
 * How a node is patched and rebooted. The facts are filled into the command lines already.
 *
 * @param patch a command line that installs updates
 * @param patchTimeout how long the patch command may run before a person is asked
 * @param needed a command line that exits with 0 if the node needs a reboot, and with 1 if not
 * @param timeout how long the node may take to come back before a person is asked
 * @param health a command line that answers like a monitoring plugin
 */
public record RebootSettings(
        Optional<String> patch,
        Duration patchTimeout,
        Optional<String> needed,
        Duration timeout,
        Optional<String> health) {

    public static final RebootSettings DEFAULTS = new RebootSettings(
            Optional.empty(), Duration.ofMinutes(30), Optional.empty(), Duration.ofMinutes(15), Optional.empty());

    /** As the command of a check, this word stands for the {@link #health} line of each node. */
    public static final String HEALTH_CHECK = "inventory:health";

    /** As the {@link #patch} or {@link #needed} line, this word leaves the commands to Quiesce. */
    public static final String AUTO = "auto";
}
