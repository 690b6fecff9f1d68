package io.quiesce.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Origin;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Hard-to-kill processes of a run on lab nodes: they ignore TERM, have their own sessions, or have no parent. */
public final class Stubborn {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int OF_EACH_NODE = 3;

    /** A unique sleep time, which identifies these processes. */
    private final String seconds = "%d.%09d"
            .formatted(
                    ThreadLocalRandom.current().nextInt(300, 600),
                    ThreadLocalRandom.current().nextInt(1_000_000_000));

    private Stubborn() {}

    public static Stubborn of(Run run, CommandRunner wire, String cluster, List<String> nodes) {
        Stubborn stubborn = new Stubborn();
        String sleep = "sleep " + stubborn.seconds;
        String line = "trap '' TERM; setsid %s & (setsid sh -c '(%s &); exit 0' &); %s".formatted(sleep, sleep, sleep);
        for (String node : nodes) {
            String id = Origin.runPrefix(run.id()) + "stubborn." + node + "." + stubborn.seconds;
            wire.run(new Target(cluster, node), Command.change(id, line, Duration.ofMillis(100)));
        }
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(() -> assertThat(stubborn.alive()).isEqualTo(OF_EACH_NODE * nodes.size()));
        return stubborn;
    }

    /** Counts the processes in the process table of the test machine. */
    public long alive() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info()
                        .arguments()
                        .filter(arguments -> arguments.length > 0 && arguments[arguments.length - 1].equals(seconds))
                        .isPresent())
                .count();
    }

    /** Waits until no process is left, and returns that time. */
    public Instant awaitGone() {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> alive() == 0);
        return Instant.now();
    }
}
