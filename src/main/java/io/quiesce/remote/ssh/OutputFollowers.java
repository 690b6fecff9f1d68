package io.quiesce.remote.ssh;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.OutputListener;
import io.quiesce.remote.ssh.JobOutput.Status;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the output of running jobs in the background, and hands it to their listeners. Thread-safe.
 *
 * <p>This works apart from the polls of a step, which may pause for half a minute. A follower gives up at any trouble,
 * and the next poll starts another. When it ends, it wakes the step of a polled change. No result of a command depends on it.
 */
final class OutputFollowers {

    /** The pause between two reads, which bounds what a job can cost by printing. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Beyond this many jobs, the pause grows with their number, so that together they do not slow other runs. */
    private static final double JOBS_PER_PAUSE = 8;

    private static final double MAX_PAUSES = 5;

    /** How long a job is followed after the last poll. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** A shorter wait is that of a reboot request, whose node is about to go down. */
    private static final Duration MIN_DEADLINE = Duration.ofSeconds(2);

    private static final Duration READ_TIMEOUT = Scripts.OUTPUT_WAIT.multipliedBy(3);
    private static final Logger log = LoggerFactory.getLogger(OutputFollowers.class);

    private final Connections connections;
    private final Map<String, Follower> followers = new ConcurrentHashMap<>();

    OutputFollowers(Connections connections) {
        this.connections = connections;
    }

    /** Begins or continues to follow a job whose start the node has confirmed. */
    void follow(Endpoint endpoint, JobLaunch launch) {
        Command command = launch.command();
        Optional<OutputListener> listener = command.job().listener();
        if (listener.isEmpty() || command.deadline().compareTo(MIN_DEADLINE) < 0) {
            return;
        }
        followers.compute(command.id(), (id, known) -> {
            if (known != null && known.listener.equals(listener.get())) {
                known.polledAt = System.nanoTime();
                return known;
            }
            return new Follower(endpoint, launch, listener.get());
        });
    }

    void stopAll() {
        followers.values().forEach(follower -> follower.task.cancel(true));
    }

    private final class Follower {

        private final Endpoint endpoint;
        private final JobLaunch launch;
        private final OutputListener listener;
        private final JobOutput output;
        private final Future<Follower> task;
        private volatile long polledAt = System.nanoTime();

        Follower(Endpoint endpoint, JobLaunch launch, OutputListener listener) {
            this.endpoint = endpoint;
            this.launch = launch;
            this.listener = listener;
            this.output = new JobOutput(launch.cap());
            this.task = connections.inBackground(this::follow);
        }

        private Follower follow() throws InterruptedException {
            try {
                Optional<Status> status = read();
                while (status.filter(this::report).isPresent() && isWanted()) {
                    Thread.sleep(
                            (long) (PAUSE.toMillis() * Math.clamp(followers.size() / JOBS_PER_PAUSE, 1, MAX_PAUSES)));
                    status = read();
                }
                // after trouble, the next poll must not follow at once and start a follower that meets the same
                Thread.sleep(status.isEmpty() ? PAUSE.toMillis() : 0);
            } catch (NotConnectedException | RuntimeException e) {
                log.debug(
                        "the output of {} is not followed until its next poll",
                        launch.command().id(),
                        e);
            } finally {
                followers.remove(launch.command().id(), this);
            }
            while (launch.command().job().isPolled() && isWanted() && !listener.wakeStep()) {
                Thread.sleep(PAUSE.toMillis() / 4);
            }
            return this;
        }

        private boolean isWanted() {
            return System.nanoTime() - polledAt < PATIENCE.toNanos();
        }

        private Optional<Status> read() throws NotConnectedException, InterruptedException {
            String script = Scripts.output(
                    launch.command().id(),
                    launch.cap(),
                    output.out().bytes(),
                    output.err().bytes(),
                    launch.sudo());
            ExecRequest request = new ExecRequest(script, "", launch.cap() + LaunchReply.RESERVED_BYTES);
            try (Exec exec = connections.send(endpoint, request, PAUSE, () -> true)) {
                return exec.await(System.nanoTime() + READ_TIMEOUT.toNanos()) instanceof ExecEnding.ExitReceived
                        ? output.add(ExecReply.bytes(exec.out()), ExecReply.bytes(exec.err()))
                        : Optional.empty();
            }
        }

        /** Returns whether to go on. Output that may hold a secret which this engine cannot mask is withheld. */
        private boolean report(Status status) {
            boolean isShown =
                    status.hasGrown() && launch.command().secrets().maskable().containsAll(status.tags());
            return (!isShown || listener.printed(output.out(), output.err())) && !status.hasEnded();
        }
    }
}
