package io.quiesce.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Command;

class CliTest {

    private static final Map<String, String> XTERM = Map.of("TERM", "xterm");

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h", "--help --inventory=mine.yml", "--server.port=1 --help"})
    void helpListsTheCommandsAndTheServer(String line) {
        Session help = Session.of(line.split(" "));

        assertThat(help.exitCode()).isEqualTo(Exit.OK);
        assertThat(help.out()).contains("status", "abort", "--inventory=FILE", "lab", "Exit codes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lab", "status", "runs", "plan", "run", "follow", "answer", "abort"})
    void eachCommandHasHelpAndJson(String command) {
        Session help = Session.of(command, "--help");

        assertThat(help.exitCode()).isEqualTo(Exit.OK);
        assertThat(help.out()).startsWith("Usage: quiesce " + command).contains("--json");
    }

    @Test
    void printsTheVersionEitherWay() {
        assertThat(Session.of("--version").out()).startsWith("Quiesce ");
        assertThat(Session.of("--version", "--json").json().has("version")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "status --sever=x, Did you mean --server?",
        "status a b, Unexpected argument b",
        "status --json=true, --json",
        "abort 17, --reason",
        "run hosts-shutdown, CLUSTER",
        "plan hosts-shutdown, RUNBOOK and CLUSTER",
        "lab --prot=0, Did you mean --port?",
        "lab --port 65536, 65536",
        "lab --port=1.5, --port",
        "lab --pace=0, above 0",
        "stauts --json, Did you mean status?",
        "--json, A command is missing"
    })
    void wrongUsageExitsWithTwo(String line, String advice) {
        Session wrong = Session.of(line.split(" "));

        assertThat(wrong.exitCode()).isEqualTo(Exit.USAGE);
        assertThat(wrong.err()).contains(advice).doesNotContain("\tat ");
    }

    @Test
    void anErrorIsJsonTooAndDoesNotRepeatAValue() {
        Session wrong = Session.of("status", "--token=qsc_secret", "--json");

        assertThat(wrong.json().path("error").asText()).contains("Unknown option --token.");
        assertThat(wrong.out() + wrong.err()).doesNotContain("qsc_secret");
    }

    @Command(name = "broken")
    static final class Broken implements Callable<Integer> {
        @Override
        public Integer call() {
            throw new IllegalStateException("a bug");
        }
    }

    @Test
    void anUnexpectedFailureIsAFaultAndJsonToo() {
        Session session = Session.capture(
                Map.of(), "", false, console -> new Cli(console, List.of(Broken.class)).run("broken", "--json"));

        assertThat(session.exitCode()).isEqualTo(Exit.FAULT);
        assertThat(session.json().path("error").asText()).contains("a bug");
        assertThat(session.err()).contains("Broken.call");
    }

    @Test
    void colourAndProgressAppearOnlyOnATerminal() {
        assertThat(printed(XTERM, true)).contains("working", "\033[32mfine\033[0m");
        assertThat(printed(XTERM, false)).isEqualTo("fine\n");
        assertThat(printed(Map.of("TERM", "dumb"), true)).isEqualTo("fine\n");
        assertThat(printed(Map.of("TERM", "xterm", "NO_COLOR", "1"), true)).doesNotContain("[32m");
    }

    private static String printed(Map<String, String> environment, boolean terminal) {
        return Session.capture(environment, "", terminal, console -> {
                    console.progress("working");
                    console.line(Text.good("fine"));
                    return 0;
                })
                .out();
    }

    @Test
    void aHostsTextCannotControlTheTerminal() {
        String hostile = "a\033[2Jb\rc\u009b1md\u202Ee";

        Session session = Session.capture(XTERM, "", true, console -> {
            console.line(hostile);
            console.note(hostile);
            console.useJson(true);
            console.document(hostile);
            return 0;
        });

        assertThat(session.err()).isEqualTo("a?[2Jb?c?1md?e\n");
        assertThat(session.out()).startsWith(session.err()).matches("[ -~\n]+");
    }

    @Test
    void aTableAlignsItsColumnsAndKeepsARowOnOneLine() {
        Session session = Session.capture(Map.of(), "", false, console -> {
            console.table(new Table("Node", "Note", "More")
                    .row("a-long-name", "", "two\nlines")
                    .row("b", "x", ""));
            return 0;
        });

        assertThat(session.out().lines())
                .containsExactly("Node         Note  More", "a-long-name        two lines", "b            x");
    }

    @Test
    void aLineThatWasTypedBeforeTheQuestionDoesNotAnswerIt() throws IOException {
        PipedOutputStream keys = new PipedOutputStream();
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        Console console =
                new Console(new PipedInputStream(keys), screen, OutputStream.nullOutputStream(), Map.of(), true);
        keys.write("approve\n".getBytes());

        CompletableFuture<Optional<String>> answer =
                CompletableFuture.supplyAsync(() -> console.askWhile("Well?", () -> true));
        await().until(() -> screen.toString().contains("Well?"));
        keys.write("reject\n".getBytes());
        keys.flush();

        assertThat(answer.join()).contains("reject");
    }

    @Test
    void aPromptEndsWhenItsAnswerIsNoLongerWanted() throws IOException {
        try (PipedOutputStream keys = new PipedOutputStream()) {
            OutputStream none = OutputStream.nullOutputStream();
            Console console = new Console(new PipedInputStream(keys), none, none, Map.of(), true);

            assertThat(console.askWhile("Well?", () -> false)).isEmpty();
            assertThat(console.interactive()).isTrue();
        }
    }
}
