package io.quiesce.remote.hosts;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckResult.Item;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Remedy;
import io.quiesce.steps.planning.PlanFixtures;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CheckOutputTest {

    /** The cluster has the stack plain, and the nodes p1 and p2. */
    private static final CheckOutput OUTPUT = new CheckOutput("Disks", PlanFixtures.cluster("test-plain"));

    private static CheckResult read(int code, String text) {
        return OUTPUT.read("p1", "p1", exits(code, text, ""));
    }

    private static Exited exits(int code, String out, String err) {
        return new Exited(code, Output.of(out), Output.of(err));
    }

    @ParameterizedTest
    @CsvSource({"0, OK", "1, WARNING", "2, CRITICAL", "3, UNKNOWN", "69, UNKNOWN"})
    void theExitCodeIsTheStatusAndTheFirstLineIsTheSentence(int code, CheckStatus status) {
        CheckResult result = read(code, "DISK - 3% free | /=97%;80;90\r\n/ has 2 GiB left\r\n");

        assertThat(result.status()).isEqualTo(status);
        assertThat(result.sentence()).isEqualTo("DISK - 3% free");
        assertThat(result.objects()).isEmpty();
        assertThat(result.output()).endsWith("/ has 2 GiB left");
    }

    @Test
    void readsTheFields() {
        CheckResult result = read(2, """
                \u001b[31m2 disks are down.\u001b[0m
                object: osd.3: down on p2: since noon
                object: 10.0.0.1:0/42
                object: osd.3: again
                node: p2: osd.3 down
                node: elsewhere: not of this cluster
                remedy: plain-start-host p2
                advice: Start p2 first.
                """);

        assertThat(result.sentence()).isEqualTo("2 disks are down.");
        assertThat(result.objects())
                .containsExactly(new Item("osd.3", "down on p2: since noon"), new Item("10.0.0.1:0/42", ""));
        assertThat(result.objectsCut()).isFalse();
        assertThat(result.nodes()).containsExactly(new Item("p2", "osd.3 down"));
        assertThat(result.remedy()).isEqualTo(new Remedy("plain-start-host", "p2"));
        assertThat(result.advice()).isEqualTo("Start p2 first.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"other-restart", "plain-start p9", "plain-start p1 p2", "plain-a/../b", "plain-a?x=1", ""})
    void dropsARemedyThatDoesNotFitTheCluster(String remedy) {
        assertThat(read(2, "Down.\nremedy: " + remedy).remedy()).isNull();
    }

    static Stream<CommandResult> nonAnswers() {
        return Stream.of(
                new NotStarted(Reason.UNREACHABLE, "no route to host"),
                new TimedOut(Duration.ofSeconds(60), Output.of("All is well.\n"), Output.EMPTY, 0),
                new ConnectionLost("reset", Output.of("All is well.\n"), Output.EMPTY),
                exits(0, "", ""),
                exits(0, " | time=1s\n", ""),
                exits(0, "object: osd.3\n", ""),
                exits(1, "All is well.\n", "Traceback (most recent call last):\nKeyError: 'osds'\n"),
                exits(2, "", "sh: 1: Syntax error"),
                exits(137, "All is well.\n", ""));
    }

    @ParameterizedTest
    @MethodSource("nonAnswers")
    void whatIsNoAnswerIsUnknownAndNamesTheNode(CommandResult answer) {
        CheckResult result = OUTPUT.read("test-plain", "p2", answer);

        assertThat(result.status()).isEqualTo(CheckStatus.UNKNOWN);
        assertThat(result.sentence()).contains("p2");
    }

    @Test
    void boundsAFloodAndSaysThatItsListIsCut() {
        String objects = IntStream.rangeClosed(0, CheckOutput.MAX_OBJECTS)
                .mapToObj(number -> "\nobject: osd." + number)
                .collect(joining());

        CheckResult result = read(1, "x".repeat(9000) + objects);

        assertThat(result.sentence()).hasSize(CheckOutput.MAX_SENTENCE);
        assertThat(result.output()).hasSize(CheckOutput.MAX_OUTPUT);
        assertThat(result.objects()).hasSize(CheckOutput.MAX_OBJECTS);
        assertThat(result.objectsCut()).isTrue();
    }

    @Test
    void aNameThatIsTooLongCutsTheList() {
        assertThat(read(1, "Busy.\nobject: " + "x".repeat(CheckOutput.MAX_NAME + 1))
                        .objectsCut())
                .isTrue();
    }

    @Test
    void ignoresTheLastLineOfATruncatedOutput() {
        Output truncated = new Output("Down.\nobject: osd.12\nobject: osd.1", 9000, "");

        CheckResult result = OUTPUT.read("p1", "p1", new Exited(1, truncated, Output.EMPTY));

        assertThat(result.objectNames()).containsExactly("osd.12");
        assertThat(result.objectsCut()).isTrue();
    }
}
