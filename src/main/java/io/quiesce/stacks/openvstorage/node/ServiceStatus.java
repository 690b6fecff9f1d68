package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.UnreadableOutputException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The status of a service, parsed from the output of {@code service … status}, {@code systemctl} or {@code initctl}.
 *
 * <p>The text decides, because exit codes are unreliable. Upstart exits with 0 for a stopped job (issue 93 of
 * aws/amazon-ecs-init). An unprivileged user gets 0 for a dead memcached.
 *
 * @param statusLine the line of the host's output that shows the state
 */
public record ServiceStatus(ServiceState state, String statusLine) {

    public enum ServiceState {
        RUNNING,
        /** Started but not running yet, such as a watcher that waits for the masters. */
        STARTING,
        STOPPED,
        /** Its process died, or its start failed. */
        FAILED,
        /** The service failed, and systemd restarts it after a delay. A plain start command waits out that delay. */
        RESTARTS_LATER,
        NOT_INSTALLED
    }

    private static final Pattern ANSI = Pattern.compile("\u001B\\[[0-9;]*[A-Za-z]");
    private static final Pattern ACTIVE = Pattern.compile("Active: ([a-z]+)(?: \\((.*?)\\))?.*");
    private static final Pattern PROPERTY = Pattern.compile("ActiveState=([a-z]+)");
    private static final Pattern JOB =
            Pattern.compile("\\S+(?: \\([^)]*\\))? (start|stop)/([a-z-]+)(?:, process \\d+)?");
    /** The upstart states in which a job's process exists, even if the start has not finished. */
    private static final Set<String> UP = Set.of("running", "spawned", "post-start");

    private static final Pattern PROCESS = Pattern.compile("\\{pid,\\d+}");
    private static final Pattern NO_SUCH_SERVICE = Pattern.compile(
            "\\S+: unrecognized service|\\S+: Unknown job: \\S+|Unit \\S+ could not be found\\.|Loaded: not-found.*|LoadState=not-found");

    /** Messages of RabbitMQ's tools that mean "down": no Erlang node, or a broker that is stopped or booting. */
    private static final List<String> BROKER_DOWN = List.of(
            "nodedown",
            "unable to perform an operation on node",
            "unable to connect to node",
            "'rabbit' app to be running",
            "not running or has not fully booted");

    public boolean running() {
        return state == ServiceState.RUNNING;
    }

    /**
     * Reads an answer in any of the dialects.
     *
     * @param code the exit code, which is consulted only to tell a dead service from a stopped one (LSB: 1 and 2)
     * @throws UnreadableOutputException if the text is in none of them
     */
    static ServiceStatus read(String service, int code, String text) {
        String plain = ANSI.matcher(text).replaceAll("");
        List<String> lines =
                plain.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        return firstLine(lines, NO_SUCH_SERVICE.asMatchPredicate())
                .map(line -> new ServiceStatus(ServiceState.NOT_INSTALLED, line))
                .or(() -> parseSystemd(lines))
                .or(() -> parseUpstart(lines))
                .or(() -> parseRabbitMq(lines))
                .or(() -> parseInitScript(code, lines))
                .orElseThrow(() -> new UnreadableOutputException(
                        "service " + service + " status",
                        lines.isEmpty() ? "exit code " + code : lines.get(0),
                        "the status of a service in a known form"));
    }

    private static Optional<ServiceStatus> parseSystemd(List<String> lines) {
        for (String line : lines) {
            Matcher active = ACTIVE.matcher(line);
            Matcher property = PROPERTY.matcher(line);
            if (active.matches() && "auto-restart".equals(active.group(2))) {
                return Optional.of(new ServiceStatus(ServiceState.RESTARTS_LATER, line));
            }
            if (active.matches()) {
                return systemdState(active.group(1))
                        .map(state -> new ServiceStatus(state, withMaskedLine(lines, line)));
            }
            if (property.matches()) {
                return systemdState(property.group(1)).map(state -> new ServiceStatus(state, line));
            }
        }
        return lines.size() == 1
                ? systemdState(lines.get(0)).map(state -> new ServiceStatus(state, lines.get(0)))
                : Optional.empty();
    }

    /** Appends the "Loaded: masked" line if there is one. Only that line shows that the unit cannot be started. */
    private static String withMaskedLine(List<String> lines, String active) {
        return firstLine(lines, line -> line.startsWith("Loaded: masked"))
                .map(line -> active + "; " + line)
                .orElse(active);
    }

    /** Maps a state of {@code is-active}. Old systemd releases print {@code unknown} for a missing unit. */
    private static Optional<ServiceState> systemdState(String word) {
        return switch (word) {
            case "active", "reloading" -> Optional.of(ServiceState.RUNNING);
            case "activating" -> Optional.of(ServiceState.STARTING);
            case "inactive", "deactivating" -> Optional.of(ServiceState.STOPPED);
            case "failed" -> Optional.of(ServiceState.FAILED);
            case "unknown" -> Optional.of(ServiceState.NOT_INSTALLED);
            default -> Optional.empty();
        };
    }

    /** Parses upstart's {@code goal/state}. A job with the goal {@code start} may still be waiting to run. */
    private static Optional<ServiceStatus> parseUpstart(List<String> lines) {
        for (String line : lines) {
            Matcher job = JOB.matcher(line);
            if (job.matches()) {
                ServiceState up = UP.contains(job.group(2)) ? ServiceState.RUNNING : ServiceState.STARTING;
                return Optional.of(new ServiceStatus(job.group(1).equals("start") ? up : ServiceState.STOPPED, line));
            }
        }
        return Optional.empty();
    }

    /** The init script of rabbitmq-server passes on rabbitmqctl's output: an Erlang term until 3.7, then text. */
    private static Optional<ServiceStatus> parseRabbitMq(List<String> lines) {
        String term = String.join("", lines).replaceAll("\\s", "");
        Optional<String> down = firstLine(lines, line -> BROKER_DOWN.stream().anyMatch(line::contains));
        if (down.isPresent()) {
            return Optional.of(new ServiceStatus(ServiceState.STOPPED, down.get()));
        }
        if (PROCESS.matcher(term).find()) {
            boolean broker = term.contains("{rabbit,");
            return Optional.of(new ServiceStatus(
                    broker ? ServiceState.RUNNING : ServiceState.STOPPED,
                    broker ? "the broker runs" : "the Erlang node runs without the broker"));
        }
        Predicate<String> saysRunning =
                line -> line.startsWith("RabbitMQ version:") || line.endsWith(" is fully booted and running");
        return firstLine(lines, saysRunning).map(line -> new ServiceStatus(ServiceState.RUNNING, line));
    }

    /** Parses the output of a System V init script, as {@code status_of_proc} prints it. */
    private static Optional<ServiceStatus> parseInitScript(int code, List<String> lines) {
        Optional<String> notRunning = firstLine(lines, line -> line.contains(" is not running"));
        if (notRunning.isPresent()) {
            boolean dead = code == 1 || code == 2 || notRunning.get().contains("pid file exists");
            return Optional.of(new ServiceStatus(dead ? ServiceState.FAILED : ServiceState.STOPPED, notRunning.get()));
        }
        return firstLine(lines, line -> line.endsWith(" is running") || line.endsWith(" is running."))
                .map(line -> new ServiceStatus(ServiceState.RUNNING, line));
    }

    private static Optional<String> firstLine(List<String> lines, Predicate<String> which) {
        return lines.stream().filter(which).findFirst();
    }
}
