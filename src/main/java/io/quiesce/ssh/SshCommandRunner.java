package io.quiesce.ssh;

import io.quiesce.command.Command;
import io.quiesce.command.CommandResult;
import io.quiesce.command.CommandResult.ConnectionLost;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.CommandResult.Reason;
import io.quiesce.command.CommandResult.TimedOut;
import io.quiesce.command.CommandRunner;
import io.quiesce.command.Output;
import io.quiesce.command.Target;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SshAccess;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs commands over SSH.
 *
 * <p>A read is attached to its channel and is killed on the node at its deadline. An act runs detached, in its own
 * session, and keeps its state in {@code ~/.quiesce/<id>}. The launch that creates this directory starts the act, and
 * later launches attach to it. Connections are pooled; see {@link SshSettings}.
 *
 * <p>The output of a host is never logged.
 */
public final class SshCommandRunner implements CommandRunner, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SshCommandRunner.class);
    private static final Pattern ID_PREFIX = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
    // allows one second for TERM, half a second for KILL, and the rest for a busy node
    private static final Duration STOP = Duration.ofSeconds(12);
    // how long an interrupted caller waits for the kill of its read, which then continues in the background
    private static final Duration INTERRUPTED = Duration.ofMillis(1500);
    // how long close() waits for pending removals
    private static final Duration FAREWELL = Duration.ofSeconds(5);
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final Duration FIRST_LOOK = Duration.ofMillis(500);
    // a shutdown command waits one second before the host accepts or refuses it
    private static final Duration LAST_LOOK = Duration.ofMillis(2500);

    private final Function<Target, Optional<Node>> nodes;
    private final SshSettings settings;
    private final Connections connections;
    private final Forgotten forgotten = new Forgotten();
    private final Consumer<Set<String>> removed;
    private final BooleanSupplier mayAct;

    /** @param nodes looks up a node; called for each command */
    public SshCommandRunner(Function<Target, Optional<Node>> nodes, SshSettings settings) {
        this(nodes, settings, ids -> {});
    }

    public SshCommandRunner(Inventory inventory, SshSettings settings) {
        this(inventory, settings, ids -> {}, () -> true);
    }

    /**
     * @param removed receives the ids of forgotten acts once their directories have been removed from the nodes
     * @param mayAct checked just before an act is sent, with the connection already open. An engine that stalled for
     *     long is presumed dead, and another engine may have started or finished the same act
     */
    public SshCommandRunner(
            Inventory inventory, SshSettings settings, Consumer<Set<String>> removed, BooleanSupplier mayAct) {
        this(
                target -> inventory.cluster(target.cluster()).flatMap(c -> c.node(target.node())),
                settings,
                removed,
                mayAct);
    }

    SshCommandRunner(Function<Target, Optional<Node>> nodes, SshSettings settings, Consumer<Set<String>> removed) {
        this(nodes, settings, removed, () -> true);
    }

    SshCommandRunner(
            Function<Target, Optional<Node>> nodes,
            SshSettings settings,
            Consumer<Set<String>> removed,
            BooleanSupplier mayAct) {
        this.nodes = nodes;
        this.settings = settings;
        this.removed = removed;
        this.mayAct = mayAct;
        this.connections = new Connections(settings, this::removeForgotten, this::removeWhatIsDue);
    }

    /**
     * Runs a command in the shell of a node.
     *
     * @throws IllegalArgumentException if the command is for a power control and not for a shell
     */
    @Override
    public CommandResult run(Target target, Command command) {
        if (command.kind() == Command.Kind.POWER) {
            throw new IllegalArgumentException(
                    "'%s' is for the power control of %s, not for its shell".formatted(command.line(), target));
        }
        Optional<Node> node = nodes.apply(target);
        if (node.isEmpty()) {
            return NotStarted.noSuchNode(target);
        }
        Endpoint endpoint = Endpoint.of(target, node.get());
        boolean sudo = node.get().ssh().sudo();
        if (command.kind() == Command.Kind.READ) {
            return read(endpoint, sudo, command);
        }
        try {
            return new Act(endpoint, sudo, command, forgotten.take(endpoint, command.id())).run();
        } catch (InterruptedException e) {
            return cancelled(endpoint);
        }
    }

    /**
     * Runs a read on a host that is not a node, such as the gateway to the management controllers. The host key is
     * checked as usual. Never uses sudo.
     *
     * @param host the address and the login user
     * @param like a node's access, whose identity, known hosts, timeout and jump host are used
     * @throws IllegalArgumentException if the command is not a read; an act's directory would never be removed there
     */
    public CommandResult runOn(SshAccess.Jump host, SshAccess like, Command command) {
        if (command.kind() != Command.Kind.READ) {
            throw new IllegalArgumentException(
                    "%s is %s, expected a read on a host that is no node".formatted(command.id(), command.kind()));
        }
        return read(Endpoint.ofManagementHost(host, like), false, command);
    }

    @Override
    public void forget(Target target, String id) {
        requireId("what to forget", id);
        // if the node has left the inventory, the act's directory stays on it
        nodes.apply(target)
                .ifPresent(node ->
                        forgotten.add(Endpoint.of(target, node), id, node.ssh().sudo()));
    }

    @Override
    public CommandResult stop(Target target, String idPrefix) {
        requireId("the prefix of what to stop", idPrefix);
        Optional<Node> node = nodes.apply(target);
        if (node.isEmpty()) {
            return NotStarted.noSuchNode(target);
        }
        Endpoint endpoint = Endpoint.of(target, node.get());
        CommandResult result =
                plain(endpoint, Scripts.stop(idPrefix, false, node.get().ssh().sudo()), STOP);
        if (result instanceof Exited exited && exited.ok()) {
            forgotten.drop(endpoint, idPrefix);
        }
        return result;
    }

    @Override
    public void close() {
        List<Future<Endpoint>> removals = forgotten.all().stream()
                .map(endpoint -> connections.inBackground(() -> {
                    removeForgotten(endpoint);
                    return endpoint;
                }))
                .toList();
        long end = System.nanoTime() + FAREWELL.toNanos();
        try {
            for (Future<Endpoint> removal : removals) {
                removal.get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
            }
        } catch (TimeoutException | ExecutionException e) {
            log.debug("not everything that was to be forgotten is removed: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        connections.close();
    }

    /** The id names a directory to delete on the node, so it must be neither empty nor a path. */
    private static void requireId(String what, String id) {
        if (!ID_PREFIX.matcher(id).matches()) {
            throw new IllegalArgumentException("%s is '%s', expected %s".formatted(what, id, ID_PREFIX.pattern()));
        }
    }

    private CommandResult read(Endpoint endpoint, boolean sudo, Command command) {
        long begin = System.nanoTime();
        Exec exec;
        try {
            exec = connections.send(
                    endpoint,
                    new Request(Scripts.read(command, sudo), command.input(), settings.outputCapBytes(), Scripts.BEGUN),
                    command.deadline());
            begin = System.nanoTime();
        } catch (NotConnected e) {
            return e.result();
        } catch (InterruptedException e) {
            return cancelled(endpoint);
        }
        Exec.Ending ending;
        boolean interrupted = false;
        try (exec) {
            ending = exec.await(begin + command.deadline().toNanos());
        } catch (InterruptedException e) {
            ending = new Exec.Ending.Running();
            interrupted = true;
        }
        if (ending instanceof Exec.Ending.Running) {
            Duration after = Duration.ofNanos(System.nanoTime() - begin);
            int left = interrupted ? killSoon(endpoint, command.id(), sudo) : kill(endpoint, command.id(), sudo);
            return new TimedOut(after, output(exec.out()), output(exec.err()), left);
        }
        Optional<CommandResult> notRun = notRun(endpoint, sudo, exec, ending);
        return notRun.isPresent() ? notRun.get() : result(endpoint, exec, ending);
    }

    /** Like {@link #kill}, but waits only briefly, for an interrupted caller. Restores the interrupt flag. */
    private int killSoon(Endpoint endpoint, String id, boolean sudo) {
        try {
            return connections
                    .inBackground(() -> kill(endpoint, id, sudo))
                    .get(INTERRUPTED.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException | TimeoutException | RejectedExecutionException e) {
            return -1;
        } catch (ExecutionException e) {
            throw new IllegalStateException("ending " + id + " on " + endpoint + " failed", e.getCause());
        } finally {
            Thread.currentThread().interrupt();
        }
    }

    /** Kills a read and returns how many processes remain, or -1 if unknown. The interrupt flag must be clear. */
    private int kill(Endpoint endpoint, String id, boolean sudo) {
        CommandResult result = plain(endpoint, Scripts.stop(id, true, sudo), STOP);
        if (result instanceof Exited exited
                && exited.ok()
                && !exited.out().lines().isEmpty()) {
            List<String> lines = exited.out().lines();
            String last = lines.get(lines.size() - 1).strip();
            return last.matches("\\d{1,6}") ? Integer.parseInt(last) : -1;
        }
        return -1;
    }

    /** Runs one of the runner's own scripts. A script that misses the deadline is not killed. */
    private CommandResult plain(Endpoint endpoint, String request, Duration deadline) {
        long begin = System.nanoTime();
        try (Exec exec = connections.send(endpoint, new Request(request, "", settings.outputCapBytes()), deadline)) {
            try {
                Exec.Ending ending = exec.await(System.nanoTime() + deadline.toNanos());
                return ending instanceof Exec.Ending.Running
                        ? new TimedOut(deadline, output(exec.out()), output(exec.err()), -1)
                        : result(endpoint, exec, ending);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                Duration after = Duration.ofNanos(System.nanoTime() - begin);
                return new TimedOut(after, output(exec.out()), output(exec.err()), -1);
            }
        } catch (NotConnected e) {
            return e.result();
        } catch (InterruptedException e) {
            return cancelled(endpoint);
        }
    }

    private static CommandResult result(Endpoint endpoint, Exec exec, Exec.Ending ending) {
        Output out = output(exec.out());
        Output err = output(exec.err());
        if (ending instanceof Exec.Ending.Answered answered) {
            return new Exited(answered.code(), out, err);
        }
        String why = ending instanceof Exec.Ending.Broken broken ? broken.why() : "it still runs";
        return new ConnectionLost(
                "%s: the line broke after the command was sent (%s)".formatted(endpoint, why), out, err);
    }

    /** A login shell, a forced command or sudo may answer in place of the command. */
    private static Optional<CommandResult> notRun(Endpoint endpoint, boolean sudo, Exec exec, Exec.Ending ending) {
        Tally out = exec.out();
        Tally err = exec.err();
        if (!(ending instanceof Exec.Ending.Answered answered) || out == null || err == null) {
            return Optional.empty();
        }
        return out.unbegun().map(said -> {
            String complaint = err.unbegun().orElse("").strip();
            return sudo && complaint.contains("sudo: ")
                    ? sudoRefused(endpoint, complaint)
                    : new NotStarted(
                            Reason.LOGIN_REFUSED,
                            "%s: the login of '%s' ended with %d and ran no command (%s)"
                                    .formatted(
                                            endpoint,
                                            endpoint.user(),
                                            answered.code(),
                                            lastLine(complaint.isEmpty() ? said.strip() : complaint)));
        });
    }

    private static NotStarted sudoRefused(Endpoint endpoint, String said) {
        return new NotStarted(
                Reason.LOGIN_REFUSED,
                "%s: '%s' may not use sudo there (%s)".formatted(endpoint, endpoint.user(), lastLine(said)));
    }

    private static String lastLine(String said) {
        return said.isEmpty() ? "it said nothing" : said.substring(said.lastIndexOf('\n') + 1);
    }

    private static NotStarted cancelled(Endpoint endpoint) {
        Thread.currentThread().interrupt();
        return new NotStarted(Reason.CANCELLED, "%s: told to stop before the command was sent".formatted(endpoint));
    }

    private static Output output(@Nullable Tally tally) {
        return tally == null ? Output.EMPTY : tally.output();
    }

    /**
     * Begins to remove the directories of forgotten acts, and does not wait for the nodes. The runner also does this by
     * itself, at least every ten seconds.
     */
    public void removeWhatIsDue() {
        try {
            for (Endpoint endpoint : forgotten.due(System.nanoTime())) {
                connections.inBackground(() -> {
                    removeForgotten(endpoint);
                    return endpoint;
                });
            }
        } catch (RejectedExecutionException closed) {
            log.debug("the next engine removes the directories of forgotten acts");
        }
    }

    private void removeForgotten(Endpoint endpoint) {
        Forgotten.Batch batch = forgotten.take(endpoint);
        if (batch.ids().isEmpty()) {
            forgotten.removed(batch);
            return;
        }
        try {
            CommandResult result = plain(endpoint, Scripts.remove(batch.ids(), batch.sudo()), settings.close());
            if (result instanceof Exited exited && exited.ok()) {
                tell(batch.ids());
            }
            if (!(result instanceof NotStarted)) {
                forgotten.removed(batch);
            }
        } finally {
            forgotten.putBack(batch, System.nanoTime());
        }
    }

    /** Reports removed acts. Ignores a listener that fails to record them, because a second removal is harmless. */
    private void tell(Set<String> ids) {
        try {
            removed.accept(ids);
        } catch (RuntimeException e) {
            log.debug("that {} acts are removed is not written down", ids.size(), e);
        }
    }

    /** One call that launches an act, or attaches to an act launched earlier. */
    private final class Act {
        private final Endpoint endpoint;
        private final boolean sudo;
        private final Command command;
        private final boolean atOnce;
        private final Forgotten.Batch batch;

        /** @param batch the forgotten acts whose directories the launch removes first */
        Act(Endpoint endpoint, boolean sudo, Command command, Forgotten.Batch batch) {
            this.endpoint = endpoint;
            this.sudo = sudo;
            this.command = command;
            this.atOnce = command.kind() == Command.Kind.LAST_ACT || command.kind() == Command.Kind.LONG_ACT;
            this.batch = batch;
        }

        CommandResult run() {
            Duration patience =
                    switch (command.kind()) {
                        case LAST_ACT -> LAST_LOOK;
                        case LONG_ACT -> FIRST_LOOK;
                        default -> command.deadline();
                    };
            // the node keeps up to sixteen times the cap on disk
            int cap = Math.min(settings.outputCapBytes(), SshSettings.OF_AN_ACT_BYTES);
            String request = Scripts.launch(command, patience, cap, sudo, batch.ids());
            long begin = System.nanoTime();
            try (Exec exec = connections.send(
                    endpoint,
                    new Request(request, command.input(), cap + LaunchReply.ROOM),
                    command.deadline(),
                    mayAct)) {
                begin = System.nanoTime();
                // Never resend this removal, since the ids may be running again. Any leftovers are for stop().
                forgotten.removed(batch);
                try {
                    Exec.Ending ending = exec.await(begin + patience.plus(GRACE).toNanos());
                    return result(exec, ending, Duration.ofNanos(System.nanoTime() - begin));
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return goesOn(Duration.ofNanos(System.nanoTime() - begin));
                }
            } catch (NotConnected e) {
                return e.result();
            } catch (InterruptedException e) {
                return cancelled(endpoint);
            } finally {
                forgotten.putBack(batch, System.nanoTime());
            }
        }

        private CommandResult result(Exec exec, Exec.Ending ending, Duration after) {
            byte[] out = exec.out() == null ? new byte[0] : exec.out().kept();
            byte[] err = exec.err() == null ? new byte[0] : exec.err().kept();
            LaunchReply reply = LaunchReply.of(out, err);
            if (!(reply instanceof LaunchReply.Silent)) {
                Set<String> gone = new HashSet<>(batch.ids());
                gone.remove(command.id());
                tell(gone);
            }
            if (reply instanceof LaunchReply.Refused refused) {
                return new NotStarted(
                        Reason.BROKEN, "%s cannot keep the command: %s".formatted(endpoint, refused.why()));
            }
            if (reply instanceof LaunchReply.Gone || reply instanceof LaunchReply.Started && atOnce) {
                return new Exited(0, Output.EMPTY, Output.EMPTY);
            }
            if (ending instanceof Exec.Ending.Broken broken) {
                return lost("the line broke %s (%s)"
                        .formatted(
                                reply instanceof LaunchReply.Silent
                                        ? "after the command was sent, before the node confirmed its start"
                                        : "after the command was started; it goes on",
                                broken.why()));
            }
            if (ending instanceof Exec.Ending.Running || reply instanceof LaunchReply.Started) {
                return goesOn(after);
            }
            if (reply instanceof LaunchReply.Lost) {
                return lost("the command was started and ended without an exit code: it was killed or the node was"
                        + " switched off");
            }
            if (reply instanceof LaunchReply.Ended ended) {
                return new Exited(ended.code(), ended.out(), ended.err());
            }
            return silent(exec, ending);
        }

        private CommandResult silent(Exec exec, Exec.Ending ending) {
            Output err = output(exec.err());
            int code = ending instanceof Exec.Ending.Answered answered ? answered.code() : -1;
            if (sudo && code == 1 && err.text().startsWith("sudo: ")) {
                return sudoRefused(endpoint, err.text().strip());
            }
            return new ConnectionLost(
                    "%s: the node's shell ended with %d and did not say whether it started the command"
                            .formatted(endpoint, code),
                    output(exec.out()),
                    err);
        }

        private ConnectionLost lost(String why) {
            return new ConnectionLost(endpoint + ": " + why, Output.EMPTY, Output.EMPTY);
        }

        private TimedOut goesOn(Duration after) {
            return new TimedOut(after, Output.EMPTY, Output.EMPTY, -1);
        }
    }
}
