package io.quiesce.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.app.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An operator who types the examples of one chapter into a terminal, and compares the screen with the manual. */
final class Reader {

    private static final Pattern PROMPT = Pattern.compile("((?:Your answer \\(.*\\)|Comment|After .*]):) ?(.*)");
    private static final Pattern STARTED = Pattern.compile("Started run (\\w{8})");
    private static final String RUN_ID = "\\b[0-9a-f]{8}\\b";
    private static final String CTRL_C = "^C";
    private static final String APPROVAL = "Your answer (approve, reject): approve";

    /** Long enough to make and approve a plan on a busy machine. */
    private static final int SECONDS_UNTIL_NIGHT = 40;

    private final List<Example> left;
    private final Path folder;
    private final int port;
    private String run = "";

    Reader(String chapter, Path folder, int port) throws IOException {
        this.left = Example.allIn(Page.read(Path.of("docs", chapter)));
        this.folder = folder;
        this.port = port;
    }

    /** From now on, the manual's run ids stand for this run. An example that shows "Started run" sets that too. */
    void turnsTo(String runId) {
        run = runId;
    }

    List<String> commandsLeft() {
        return left.stream().map(Example::command).toList();
    }

    void types(String start) throws IOException {
        types(start, 0);
    }

    void types(String start, int exitCode) throws IOException {
        assertThat(perform(take(start), () -> {})).as(start).isEqualTo(exitCode);
    }

    /** @param repair what the reader does on the hosts when the run asks anything but its approval */
    void types(String start, Runnable repair) throws IOException {
        assertThat(perform(take(start), repair)).as(start).isZero();
    }

    /** For a run whose dialogue the manual does not show. */
    void typesAndApproves(String start) throws IOException {
        assertThat(perform(new Example(take(start).command(), List.of(APPROVAL)), () -> {}))
                .as(start)
                .isZero();
    }

    private Example take(String start) {
        Example example = left.stream()
                .filter(each -> each.command().startsWith("quiesce " + start))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The chapter has no further command 'quiesce " + start + "'."));
        left.remove(example);
        return example;
    }

    private int perform(Example example, Runnable repair) throws IOException {
        Map<String, String> login = Map.of(
                "QUIESCE_SERVER", "http://127.0.0.1:" + port, "QUIESCE_USER", "operator", "QUIESCE_PASSWORD", "lab");
        try (Terminal terminal = new Terminal(Files.createTempDirectory(folder, "terminal"), login)) {
            terminal.type(inLab(example.command()).replaceAll(RUN_ID, run) + "\n");
            for (String line : example.shown()) {
                respond(terminal, line, repair);
            }
            String screen = terminal.awaitPrompt().text();
            System.out.println(screen);
            assertShows(screen, example);
            Matcher started = STARTED.matcher(screen);
            if (STARTED.matcher(String.join("\n", example.shown())).find() && started.find()) {
                run = started.group(1);
            }
            return terminal.exitCode();
        }
    }

    private static void respond(Terminal terminal, String line, Runnable repair) throws IOException {
        Matcher prompt = PROMPT.matcher(line);
        if (line.equals(CTRL_C)) {
            terminal.expect("approved, and starts").type("\003");
        } else if (prompt.matches()) {
            terminal.expect(prompt.group(1));
            if (!line.equals(APPROVAL)) {
                repair.run();
            }
            if (!prompt.group(2).isEmpty()) {
                terminal.type(prompt.group(2) + "\n");
            }
        }
    }

    /** Each piece between two ellipses must follow the one before. Columns and line breaks may differ. */
    private static void assertShows(String screen, Example example) {
        String rest = withoutSpaces(screen);
        for (String line : example.shown()) {
            for (String piece : inLab(line).split("…|\\^C|(?<=pid )\\d+|" + RUN_ID)) {
                int at = rest.indexOf(withoutSpaces(piece));
                assertThat(at)
                        .withFailMessage("The manual shows '%s', which the last screen in the log lacks.", line)
                        .isNotNegative();
                rest = rest.substring(at + withoutSpaces(piece).length());
            }
        }
    }

    private static String withoutSpaces(String text) {
        return text.replaceAll("\\s", "");
    }

    private static String inLab(String text) {
        Instant night = Instant.now().plusSeconds(SECONDS_UNTIL_NIGHT).truncatedTo(ChronoUnit.SECONDS);
        return text.replace("db-east", "hosts-lab")
                .replace("-east", "-lab")
                .replaceAll("\\beast\\b", "site-lab")
                .replace("=02:00", "=" + night)
                .replace("=05:30", "=" + night.plus(1, ChronoUnit.HOURS));
    }
}
