package io.quiesce.stacks.openvstorage.node;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * A unit of systemd or a job of upstart.
 *
 * @param state the init system's own word, such as {@code active} or {@code start/running}; {@code auto-restart} if
 *     the unit failed and systemd is going to restart it
 * @param pid 0 when there is no process
 */
public record ServiceUnit(String name, String state, long pid) {

    /** In {@code start/spawned} and {@code start/post-start}, upstart has made the process and is still starting it. */
    private static final Set<String> RUNNING =
            Set.of("active", "reloading", "start/running", "start/post-start", "start/spawned");

    private static final Pattern SCRUB_PROXY = Pattern.compile("ovs-albaproxy_.+_scrub(_\\d+)?");

    /**
     * Whether the framework installs this unit only for one scrub job (ovs/lib/generic.py and its later scrubber). A
     * failed job leaves the unit behind.
     */
    public static boolean isTemporary(String name) {
        return SCRUB_PROXY.matcher(name).matches();
    }

    public boolean running() {
        return RUNNING.contains(state);
    }

    /**
     * Whether the unit is about to run: it waits for a precondition, or systemd restarts it within seconds. A
     * volumedriver's restart does not count, because it takes six minutes (RestartSec=360 in its unit).
     */
    public boolean waiting() {
        return state.equals("activating")
                || (state.equals("auto-restart") && !name.startsWith(NodeFacts.VOLUMEDRIVER))
                || (state.startsWith("start/") && !running());
    }
}
