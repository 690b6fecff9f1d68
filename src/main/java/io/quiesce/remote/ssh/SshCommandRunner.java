package io.quiesce.remote.ssh;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ScriptDelivery;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.JumpHost;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs commands over SSH.
 *
 * <p>A read-only command is attached to its channel and is killed on the node at its deadline. A change runs as a
 * detached job, in its own session, and keeps its state in {@code ~/.quiesce/<id>}. The launch that creates this
 * directory starts the job, and later launches attach to it. Connections are pooled; see {@link SshSettings}.
 *
 * <p>The output of a host is never logged.
 */
public final class SshCommandRunner implements CommandRunner, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SshCommandRunner.class);
    private static final Pattern ID_PREFIX = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
    // allows one second for TERM, half a second for KILL, and the rest for a busy node
    private static final Duration STOP_DEADLINE = Duration.ofSeconds(12);
    // how long an interrupted caller waits for its read-only command to be killed; the kill goes on in the background
    private static final Duration WAIT_FOR_KILL = Duration.ofMillis(1500);
    // how long close() waits for pending removals
    private static final Duration WAIT_FOR_REMOVALS = Duration.ofSeconds(5);
    private static final BooleanSupplier ALWAYS = () -> true;

    private final Function<Target, Optional<Node>> nodes;
    private final SshSettings settings;
    private final Connections connections;
    private final JobRemovalQueue forgotten = new JobRemovalQueue();
    private final OutputFollowers followers;
    private final Consumer<Set<String>> removed;
    private final BooleanSupplier maySendChanges;

    /** @param nodes looks up a node; called for each command */
    public SshCommandRunner(Function<Target, Optional<Node>> nodes, SshSettings settings) {
        this(nodes, settings, ids -> {}, ALWAYS);
    }

    public SshCommandRunner(Inventory inventory, SshSettings settings) {
        this(inventory, settings, ids -> {}, ALWAYS);
    }

    /**
     * @param removed receives the ids of forgotten jobs once their directories have been removed from the nodes
     * @param maySendChanges checked just before a change is sent, with the connection already open. An engine that stalled for
     *     long is presumed dead, and another engine may have started or finished the same change
     */
    public SshCommandRunner(
            Inventory inventory, SshSettings settings, Consumer<Set<String>> removed, BooleanSupplier maySendChanges) {
        this(
                target -> inventory.cluster(target.cluster()).flatMap(c -> c.node(target.node())),
                settings,
                removed,
                maySendChanges);
    }

    SshCommandRunner(
            Function<Target, Optional<Node>> nodes,
            SshSettings settings,
            Consumer<Set<String>> removed,
            BooleanSupplier maySendChanges) {
        this.nodes = nodes;
        this.settings = settings;
        this.removed = removed;
        this.maySendChanges = maySendChanges;
        this.connections = new Connections(settings, this::removeForgotten, this::removeDueJobDirectories);
        this.followers = new OutputFollowers(connections);
    }

    /**
     * Runs a command in the shell of a node.
     *
     * @throws IllegalArgumentException if the command is for a BMC and not for a shell
     */
    @Override
    public CommandResult run(Target target, Command command) {
        if (command.kind() == Command.Kind.POWER) {
            throw new IllegalArgumentException(
                    "'%s' is for the BMC of %s, not for its shell".formatted(command.line(), target));
        }
        Optional<Node> node = nodes.apply(target);
        if (node.isEmpty()) {
            return NotStarted.noSuchNode(target);
        }
        Endpoint endpoint = Endpoint.of(target, node.get());
        boolean sudo = node.get().ssh().sudo();
        Command plain = ScriptDelivery.plain(target, command);
        return command.kind() == Command.Kind.READ
                ? runAttached(endpoint, sudo, plain)
                : runDetached(endpoint, sudo, plain);
    }

    /**
     * Runs a read-only command on a host that is not a node, such as the gateway to the BMCs. The host key is checked
     * as usual. Never uses sudo.
     *
     * @param host the address and the login user
     * @param like a node's access, which is used unless the host has its own
     * @throws IllegalArgumentException if the command is not a read-only command; a job's directory would never be
     *     removed there
     */
    public CommandResult runOn(JumpHost host, SshAccess like, Command command) {
        if (command.kind() != Command.Kind.READ) {
            throw new IllegalArgumentException(
                    "%s is %s, expected a read on a host that is no node".formatted(command.id(), command.kind()));
        }
        return runAttached(Endpoint.ofManagementHost(host, like), false, command);
    }

    /** Fetches the host keys on the way to a node. Logs in only at jump hosts whose keys are known. */
    public HostKeyScan scan(Target target) {
        return nodes.apply(target)
                .map(node -> scan(Endpoint.of(target, node)))
                .orElseGet(() -> new HostKeyScan.Failed(NotStarted.noSuchNode(target)));
    }

    /** Like {@link #scan(Target)}, for a host of {@link #runOn}. */
    public HostKeyScan scan(JumpHost host, SshAccess like) {
        return scan(Endpoint.ofManagementHost(host, like));
    }

    private HostKeyScan scan(Endpoint endpoint) {
        try {
            return connections.connector().scan(endpoint);
        } catch (InterruptedException e) {
            return new HostKeyScan.Failed(cancelled(endpoint));
        }
    }

    /** Reads and decrypts the keys of an inventory for later logins, and returns their faults. */
    public List<KeyFault> readKeys(Inventory inventory) {
        return connections.connector().keyring().faults(inventory);
    }

    @Override
    public void forget(Target target, String id) {
        requireId("what to forget", id);
        // if the node has left the inventory, the job's directory stays on it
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
        CommandResult result = runScript(
                endpoint, Scripts.stop(idPrefix, false, node.get().ssh().sudo()), STOP_DEADLINE);
        if (result instanceof Exited exited && exited.ok()) {
            forgotten.drop(endpoint, idPrefix);
        }
        return result;
    }

    @Override
    public void close() {
        followers.stopAll();
        List<Future<Endpoint>> removals =
                forgotten.all().stream().map(this::beginRemoval).toList();
        long end = System.nanoTime() + WAIT_FOR_REMOVALS.toNanos();
        try {
            for (Future<Endpoint> removal : removals) {
                removal.get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
            }
        } catch (TimeoutException | ExecutionException e) {
            log.debug("some job directories were not removed: {}", e.toString());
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

    private interface Sender {
        Exec send() throws NotConnectedException, InterruptedException;
    }

    /** Sends a request and waits for the reply. An interrupt ends the wait; its flag is restored after {@code meaning}. */
    private static CommandResult sendAndWait(
            Endpoint endpoint, Sender sender, Duration wait, Function<ExecReply, CommandResult> meaning) {
        return sendAndWait(endpoint, sender, wait, exec -> {}, meaning);
    }

    private static CommandResult sendAndWait(
            Endpoint endpoint,
            Sender sender,
            Duration wait,
            Consumer<Exec> eachSecond,
            Function<ExecReply, CommandResult> meaning) {
        ExecReply reply;
        try (Exec exec = sender.send()) {
            reply = ExecReply.await(endpoint, exec, wait, eachSecond);
        } catch (NotConnectedException e) {
            return e.result();
        } catch (InterruptedException e) {
            return cancelled(endpoint);
        }
        try {
            return meaning.apply(reply);
        } finally {
            if (reply.interrupted()) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Launches a job, or attaches to one launched earlier. A job that misses its deadline goes on. */
    private CommandResult runDetached(Endpoint endpoint, boolean sudo, Command command) {
        JobRemovalQueue.Batch batch;
        try {
            batch = forgotten.take(endpoint, command.id());
        } catch (InterruptedException e) {
            return cancelled(endpoint);
        }
        JobLaunch launch =
                new JobLaunch(command, sudo, Math.min(settings.outputCapBytes(), SshSettings.JOB_OUTPUT_CAP_BYTES));
        ExecRequest request = launch.request(batch.ids());
        Sender sender = () -> {
            Exec exec = connections.send(endpoint, request, command.deadline(), maySendChanges);
            // Never resend this removal, since the ids may be running again. Any leftovers are for stop().
            forgotten.markSent(batch);
            return exec;
        };
        Consumer<Exec> followOutput = exec -> {
            if (launch.statusOf(exec) instanceof LaunchReply.JobLaunched) {
                followers.follow(endpoint, launch);
            }
        };
        try {
            return sendAndWait(
                    endpoint, sender, launch.longestWait(), followOutput, reply -> finishLaunch(launch, batch, reply));
        } finally {
            forgotten.putBack(batch, System.nanoTime());
        }
    }

    private CommandResult finishLaunch(JobLaunch launch, JobRemovalQueue.Batch batch, ExecReply reply) {
        LaunchReply status = launch.statusOf(reply.exec());
        if (reply.interrupted()) {
            return JobLaunch.stillRunning(status, reply);
        }
        if (status instanceof LaunchReply.JobLaunched && launch.command().job().isPolled()) {
            followers.follow(reply.endpoint(), launch);
        }
        // the script removes the batch before it prints any other status
        if (!(status instanceof LaunchReply.Silent || status instanceof LaunchReply.OtherMachine)) {
            Set<String> gone = new HashSet<>(batch.ids());
            gone.remove(launch.command().id());
            reportRemoved(gone);
        }
        return launch.result(status, reply);
    }

    /** Runs a read-only command, and kills it if it misses its deadline. */
    private CommandResult runAttached(Endpoint endpoint, boolean sudo, Command command) {
        ExecRequest request = new ExecRequest(
                Scripts.read(command, sudo),
                command.secrets().inputLine() + command.input(),
                settings.outputCapBytes(),
                Scripts.START_MARKER);
        Duration deadline = command.deadline();
        return sendAndWait(endpoint, () -> connections.send(endpoint, request, deadline, ALWAYS), deadline, reply -> {
            if (!reply.isRunning()) {
                return reply.loginRefusal(sudo).orElseGet(reply::result);
            }
            int survivors =
                    reply.interrupted() ? killSoon(endpoint, command.id(), sudo) : kill(endpoint, command.id(), sudo);
            return reply.timedOut(reply.waited(), survivors);
        });
    }

    /** Like {@link #kill}, but waits only briefly, for an interrupted caller. */
    private int killSoon(Endpoint endpoint, String id, boolean sudo) {
        try {
            return connections
                    .inBackground(() -> kill(endpoint, id, sudo))
                    .get(WAIT_FOR_KILL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException | TimeoutException | RejectedExecutionException e) {
            return -1;
        } catch (ExecutionException e) {
            throw new IllegalStateException("ending " + id + " on " + endpoint + " failed", e.getCause());
        }
    }

    /**
     * Kills a read-only command and returns how many processes remain, or -1 if unknown. The interrupt flag must be
     * clear.
     */
    private int kill(Endpoint endpoint, String id, boolean sudo) {
        CommandResult result = runScript(endpoint, Scripts.stop(id, true, sudo), STOP_DEADLINE);
        if (!(result instanceof Exited exited && exited.ok())) {
            return -1;
        }
        List<String> lines = exited.out().lines();
        String last = lines.isEmpty() ? "" : lines.getLast().strip();
        return last.matches("\\d{1,6}") ? Integer.parseInt(last) : -1;
    }

    /** Runs one of the runner's own scripts. A script that misses the deadline is not killed. */
    private CommandResult runScript(Endpoint endpoint, String script, Duration deadline) {
        long begin = System.nanoTime();
        ExecRequest request = new ExecRequest(script, "", settings.outputCapBytes());
        return sendAndWait(endpoint, () -> connections.send(endpoint, request, deadline, ALWAYS), deadline, reply -> {
            if (reply.interrupted()) {
                return reply.timedOut(Duration.ofNanos(System.nanoTime() - begin), -1);
            }
            return reply.isRunning() ? reply.timedOut(deadline, -1) : reply.result();
        });
    }

    private static NotStarted cancelled(Endpoint endpoint) {
        Thread.currentThread().interrupt();
        return new NotStarted(Reason.CANCELLED, "%s: cancelled before the command was sent".formatted(endpoint));
    }

    /**
     * Begins to remove the directories of forgotten jobs, and does not wait for the nodes. The runner also does this by
     * itself, at least every ten seconds.
     */
    public void removeDueJobDirectories() {
        try {
            forgotten.due(System.nanoTime()).forEach(this::beginRemoval);
        } catch (RejectedExecutionException closed) {
            log.debug("the next engine removes the directories of finished commands");
        }
    }

    private Future<Endpoint> beginRemoval(Endpoint endpoint) {
        return connections.inBackground(() -> {
            removeForgotten(endpoint);
            return endpoint;
        });
    }

    private void removeForgotten(Endpoint endpoint) {
        JobRemovalQueue.Batch batch = forgotten.take(endpoint);
        if (batch.ids().isEmpty()) {
            forgotten.markSent(batch);
            return;
        }
        try {
            CommandResult result =
                    runScript(endpoint, Scripts.remove(batch.ids(), batch.sudo()), SshSettings.CLOSE_TIMEOUT);
            if (result instanceof Exited exited && exited.ok()) {
                reportRemoved(batch.ids());
            }
            if (!(result instanceof NotStarted)) {
                forgotten.markSent(batch);
            }
        } finally {
            forgotten.putBack(batch, System.nanoTime());
        }
    }

    /** Reports removed jobs. Ignores a listener that fails to record them, because a second removal is harmless. */
    private void reportRemoved(Set<String> ids) {
        try {
            removed.accept(ids);
        } catch (RuntimeException e) {
            log.debug("the removal of {} job directories could not be recorded", ids.size(), e);
        }
    }
}
