package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandSecrets;
import io.quiesce.core.command.ExpectedMachine;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.OutputListener;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job prints in a real shell, and goes on when the test creates the file {@code go}. */
@Tag(Part.STORIES)
final class LiveOutputOverSshIT extends OneSshNode {

    private static final String WAIT = "; until [ -e go ]; do sleep 0.1; done; ";
    private static final Duration POLL = Duration.ofSeconds(2);

    private record Printed(Output out, Output err) {}

    private final List<Printed> seen = new CopyOnWriteArrayList<>();
    private final OutputListener listener = (out, err) -> seen.add(new Printed(out, err));

    private Command change(String line) {
        return Command.change("job", line, POLL)
                .withJob(new Command.Job(false, Optional.of(listener), ExpectedMachine.ANY, false));
    }

    private Printed pollUntilPrinted(Command change, long outBytes) {
        await().atMost(PATIENCE).pollInSameThread().until(() -> {
            assertThat(runner.run(NODE, change)).isInstanceOf(TimedOut.class);
            return !seen.isEmpty() && latest().out().bytes() >= outBytes;
        });
        return latest();
    }

    private Printed latest() {
        return seen.get(seen.size() - 1);
    }

    private void go() throws IOException {
        Files.createFile(server.home.resolve("go"));
    }

    @Test
    void bothStreamsArriveWhileTheJobRunsAndAlsoBetweenTwoPolls() throws IOException {
        Command change = change("echo oops >&2; printf 'one\\ntw\\303'" + WAIT + "printf '\\266\\n'");

        assertThat(pollUntilPrinted(change, 7).err().text()).isEqualTo("oops\n");
        go();

        await().atMost(PATIENCE).until(() -> latest().out().text().equals("one\ntwö\n"));
        assertThat(runner.run(NODE, change)).isEqualTo(new Exited(0, Output.of("one\ntwö\n"), Output.of("oops\n")));
    }

    /** The node truncates its file at 16 MiB. */
    @ParameterizedTest
    @ValueSource(ints = {300_000, 3_000_000})
    void theEndOfAFloodIsReadableWhileItRunsAndAfterwards(int lines) throws IOException {
        Command change = change("seq " + lines + WAIT + "echo the error; exit 1");

        pollUntilPrinted(change, 1 << 20);
        await().atMost(PATIENCE).until(() -> latest().out().end().endsWith("\n" + lines + "\n"));
        assertThat(latest().out().end().length()).isLessThanOrEqualTo(Scripts.END_BYTES);
        go();

        Output out = ((Exited) runner.run(NODE, change.withDeadline(PATIENCE))).out();
        assertThat(out.text()).startsWith("1\n2\n").hasSize(1 << 20);
        assertThat(out.end()).endsWith(lines + "\nthe error\n");
    }

    @Test
    void theOutputIsWithheldFromAnEngineThatCannotMaskTheJobsSecret() {
        CommandSecrets secret =
                new CommandSecrets(Map.of("KEY", "hunter22"), Set.of("ab12"), Set.of("ab12"), Optional.empty());
        Command change = change("echo $QUIESCE_SECRET_KEY" + WAIT + "true");
        pollUntilPrinted(change.withSecrets(secret), 1);
        runner.close();
        runner = new SshCommandRunner(servers::find, SshSettings.DEFAULTS);
        seen.clear();

        runner.run(NODE, change.withDeadline(POLL.multipliedBy(2)));

        assertThat(seen).isEmpty();
    }

    @Test
    void aPollNeverStartsAJobWhoseDirectoryIsGone() {
        Command poll =
                change("touch started").withJob(new Command.Job(true, Optional.empty(), ExpectedMachine.ANY, false));

        CommandResult result = runner.run(NODE, poll.withDeadline(PATIENCE));

        assertThat(result)
                .isInstanceOfSatisfying(
                        ConnectionLost.class,
                        lost -> assertThat(lost.hasEnded()).isTrue());
        assertThat(server.home.resolve("started")).doesNotExist();
    }

    @Test
    void aCommandCannotEraseItsEarlierOutput() {
        String line = "echo early; echo early >&2; echo late > /dev/stderr; echo late | tee /dev/stdout; exit 3";

        assertThat(runner.run(NODE, change(line).withDeadline(PATIENCE)))
                .isEqualTo(new Exited(3, Output.of("early\nlate\nlate\n"), Output.of("early\nlate\n")));
    }

    @Test
    void aDaemonThatKeepsTheOutputOpenNeitherDelaysTheResultNorDiesOfIt() throws IOException {
        String line = "(true" + WAIT + "echo still here; touch survived) & echo started";

        assertThat(runner.run(NODE, change(line).withDeadline(PATIENCE)))
                .isEqualTo(new Exited(0, Output.of("started\n"), Output.EMPTY));

        go();
        await().atMost(PATIENCE).until(() -> Files.exists(server.home.resolve("survived")));
    }

    @Test
    void aPollReturnsWhileTheJobRunsAndItsEndWakesTheStep() throws IOException {
        AtomicBoolean isWoken = new AtomicBoolean();
        Optional<OutputListener> step = Optional.of(new OutputListener() {
            @Override
            public boolean printed(Output out, Output err) {
                return true;
            }

            @Override
            public boolean wakeStep() {
                isWoken.set(true);
                return true;
            }
        });
        Command launch =
                change("true" + WAIT + "exit 3").withJob(new Command.Job(false, step, ExpectedMachine.ANY, true));
        Command poll = launch.withDeadline(Duration.ofHours(1))
                .withJob(new Command.Job(true, step, ExpectedMachine.ANY, true));
        assertThat(runner.run(NODE, launch)).isInstanceOf(TimedOut.class);

        assertThat(assertTimeoutPreemptively(PATIENCE, () -> runner.run(NODE, poll)))
                .isInstanceOf(TimedOut.class);
        assertThat(isWoken).isFalse();
        go();

        await().atMost(PATIENCE).untilTrue(isWoken);
        assertThat(runner.run(NODE, poll)).isEqualTo(new Exited(3, Output.EMPTY, Output.EMPTY));
    }
}
