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
 * @param before a command line that runs on the node before anything of it is stopped
 * @param after a command line that runs on the node once it is back in service
 */
public record RebootSettings(
        Optional<String> patch,
        Duration patchTimeout,
        Optional<String> needed,
        Duration timeout,
        Optional<String> health,
        Optional<String> before,
        Optional<String> after) {

    public static final RebootSettings DEFAULTS = new RebootSettings(
            Optional.empty(),
            Duration.ofMinutes(30),
            Optional.empty(),
            Duration.ofMinutes(15),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    /** As the command of a check, this word stands for the {@link #health} line of each node. */
    public static final String HEALTH_CHECK = "inventory:health";

    /** As the {@link #patch} or {@link #needed} line, this word leaves the commands to Quiesce. */
    public static final String AUTO = "auto";

    /** As the command of a change, these words stand for the hooks of each node. */
    public static final String BEFORE_HOOK = "inventory:before";

    public static final String AFTER_HOOK = "inventory:after";

    public static boolean isHook(String command) {
        return command.equals(BEFORE_HOOK) || command.equals(AFTER_HOOK);
    }

    /** Whether a diagram's command stands for a line of the inventory. */
    public static boolean isOfInventory(String command) {
        return command.equals(HEALTH_CHECK) || isHook(command);
    }

    /** Returns the line for which a diagram's command stands; empty if the node has none. */
    public Optional<String> lineFor(String command) {
        return switch (command) {
            case HEALTH_CHECK -> health;
            case BEFORE_HOOK -> before;
            case AFTER_HOOK -> after;
            default -> Optional.empty();
        };
    }
}
