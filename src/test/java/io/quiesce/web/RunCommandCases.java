package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands of a run, their input and their output. Run by {@link RunsIT}. */
interface RunCommandCases extends TidyUpRuns {

    @Test
    default void showsTheLastCommandsWithTheBeginningOfTheirOutput() {
        String run = start("because");
        ScriptedCommandRunner nodes = new ScriptedCommandRunner()
                .when("first")
                .exits(0, "x".repeat(5000), "")
                .when("second")
                .exits(3, "", HOSTILE)
                .when("third")
                .isNotStarted(Reason.UNREACHABLE);
        recordCommands(run, nodes, "first", "second", "third");

        JsonNode live = json("aude", "/runs/" + run + "/live?commands=2");
        JsonNode older = json("aude", "/runs/" + run + "/commands?before=" + live.at("/commands/1/no"));

        assertThat(live.at("/commandCount").asLong()).isEqualTo(3);
        assertThat(live.at("/commands").findValuesAsText("line")).containsExactly("third", "second");
        assertThat(live.at("/commands/0/outcome").asText()).isEqualTo("not started");
        assertThat(live.at("/commands/0/detail").asText()).startsWith("UNREACHABLE");
        assertThat(live.at("/commands/1/exit").asInt()).isEqualTo(3);
        assertThat(live.at("/commands/1/stepName").asText()).isEqualTo("Ask somebody");
        assertThat(live.at("/commands/1/err/text").asText()).isEqualTo(HOSTILE);
        assertThat(older.at("/commands/0/out/text").asText()).hasSize(4096);
        assertThat(older.at("/commands/0/out/bytes").asLong()).isEqualTo(5000);
        assertThat(older.at("/commands/0/out/cut").asBoolean()).isTrue();
    }

    @Test
    default void findsWhatChangedSomethingInARunAndAcrossRuns() {
        String probing = start("because");
        recordOutput(probing, "uptime", "");
        String run = start("because");
        List.of("uptime", "shutdown", "state", "on").forEach(line -> recordOutput(run, line, ""));
        execute("update command set kind = 'last_act' where root_id = ? and line = 'shutdown'", run);
        execute(
                "update command set kind = 'power', line = 'power ' || line where root_id = ? and line in ('state', 'on')",
                run);

        JsonNode changes = json("aude", "/runs/" + run + "/commands?changed=yes");

        assertThat(changes.at("/commands").findValuesAsText("line")).containsExactly("power on", "shutdown");
        assertThat(changes.at("/count").asInt()).isEqualTo(2);
        assertThat(live("aude", run).at("/commands").findValuesAsText("change"))
                .containsExactly("true", "false", "true", "false");
        assertThat(get("aude", "/runs?changed=yes").body())
                .contains(run + "#changes")
                .doesNotContain(probing);
        assertThat(get("aude", "/runs/" + run + "/commands?changed=perhaps").statusCode())
                .isEqualTo(400);
    }

    @Test
    default void restoresAnOutputStoredAsADifference() {
        String run = start("because");
        String same = "vp1/volume is done\n".repeat(200);
        recordOutput(run, "list", same + "slow: 4096\n");
        recordOutput(run, "list", same + "slow: 17\n");

        JsonNode last = json("aude", "/runs/" + run + "/commands").at("/commands/0");
        JsonNode inFile = json("aude", "/runs/" + run + "/record.json").at("/commands/1/out");

        assertThat(last.at("/out/text").asText()).startsWith("… lines 1 to 200 as in command no.");
        assertThat(last.at("/out/cut").asBoolean())
                .as("the page offers the rest")
                .isTrue();
        assertThat(get("aude", "/runs/" + run + "/commands/" + last.at("/no").asLong() + "/out")
                        .body())
                .isEqualTo(same + "slow: 17\n");
        assertThat(inFile.at("/text").asText()).contains("slow: 17").hasSizeLessThan(200);
        assertThat(inFile.at("/cut").asBoolean())
                .as("a file has no server to ask")
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "text=ARRAY_1              | read_b",
                "text=read_b             | read_b",
                "text=unreach              | read_c",
                "text=array%251            | ''",
                "node=ovs-m1&how=fine      | 'read_b,read_a'",
                "how=answered              | 'read_c,act'",
                "how=underway              | ''",
                "step=Task_Ask&text=act    | act",
                "step=Task_Other           | ''",
            })
    default void findsCommandsOfARun(String asked, String lines) {
        String run = start("because");
        ScriptedCommandRunner nodes = new ScriptedCommandRunner()
                .when("read_a")
                .prints("")
                .when("read_b")
                .prints("/dev/Array_1 4096\n")
                .when("act")
                .exits(3, "", "no")
                .when("read_c")
                .isNotStarted(Reason.UNREACHABLE);
        recordCommands(run, nodes, "read_a", "read_b", "act", "read_c");

        JsonNode found = json("aude", "/runs/" + run + "/commands?" + asked);

        assertThat(String.join(",", found.at("/commands").findValuesAsText("line")))
                .isEqualTo(lines);
        assertThat(found.at("/count").asInt()).isEqualTo(found.at("/commands").size());
    }

    @Test
    default void refusesAnUnknownOutcomeFilter() {
        HttpResponse<String> refused = get("aude", "/runs/" + start("because") + "/commands?how=well");

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body())
                .contains("'how' is 'well', expected one of any, fine, answered, unknown, underway, errors.");
    }

    @Test
    default void tellsHowEachStepWentOnEachNode() {
        String run = start("because");
        ScriptedCommandRunner nodes = new ScriptedCommandRunner()
                .when("a")
                .prints("")
                .when("b")
                .exits(1, "", "")
                .when("c")
                .isNotStarted(Reason.UNREACHABLE);
        recordCommands(run, nodes, "a", "a", "b", "c");

        JsonNode tally = live("olga", run).at("/grid/0");

        assertThat(tally.path("node").asText()).isEqualTo("ovs-m1");
        assertThat(tally.path("stepName").asText()).isEqualTo("Ask somebody");
        assertThat(tally.path("fine").asInt()).isEqualTo(2);
        assertThat(tally.path("answered").asInt()).isEqualTo(2);
        assertThat(tally.path("unknown").asInt()).isZero();
        assertThat(tally.path("underway").asInt()).isZero();
    }

    @Test
    default void showsTheStandardInputOfACommandIfItHadOne() {
        String run = start("because");
        recordInput(run, HOSTILE);
        recordOutput(run, "df", "");

        JsonNode commands = live("aude", run).at("/commands");
        String address = "/runs/" + run + "/commands/%s/in";
        HttpResponse<String> input =
                get("aude", address.formatted(commands.at("/1/no").asText()));
        HttpResponse<String> none =
                get("aude", address.formatted(commands.at("/0/no").asText()));
        HttpResponse<String> ofAnotherRun =
                get("aude", "/runs/" + start("b") + "/commands/" + commands.at("/1/no") + "/in");

        assertThat(commands.at("/0/input").isNull()).isTrue();
        assertThat(commands.at("/1/input/bytes").asLong()).isEqualTo(HOSTILE.getBytes(StandardCharsets.UTF_8).length);
        assertThat(commands.at("/1/input/sha256").asText())
                .isEqualTo(Output.of(HOSTILE).sha256());
        assertThat(input.body()).isEqualTo(HOSTILE);
        assertThat(input.headers().firstValue("Content-Type")).hasValue("text/plain;charset=UTF-8");
        assertThat(input.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
        assertThat(none.statusCode()).isEqualTo(404);
        assertThat(ofAnotherRun.statusCode()).isEqualTo(404);
    }

    @Test
    default void recordsEachTextThatCommandsWereGivenOnce() {
        String run = start("because");
        recordInput(run, "print(1)");
        recordInput(run, "print(1)");
        recordInput(run, "</script>");
        recordInput(run, "");
        String ofPrint = Output.of("print(1)").sha256();
        String ofMarkup = Output.of("</script>").sha256();

        JsonNode record = json("aude", "/runs/" + run + "/record.json");

        assertThat(record.at("/inputs"))
                .extracting(input -> input.path("text").asText())
                .containsExactlyInAnyOrder("print(1)", "</script>");
        assertThat(record.at("/inputs"))
                .extracting(input -> input.path("sha256").asText())
                .containsExactlyInAnyOrder(ofPrint, ofMarkup);
        assertThat(record.at("/commands"))
                .extracting(command -> command.at("/input/sha256").asText())
                .containsExactly(ofPrint, ofPrint, ofMarkup, "");
    }

    @Test
    default void givesAWholeOutputAsTextAndNothingButText() {
        String run = start("because");
        recordOutput(run, "show", HOSTILE);
        String number = live("aude", run).at("/commands/0/no").asText();

        HttpResponse<String> output = get("aude", "/runs/" + run + "/commands/" + number + "/out");
        HttpResponse<String> ofAnotherRun = get("aude", "/runs/" + start("b") + "/commands/" + number + "/out");

        assertThat(output.body()).isEqualTo(HOSTILE);
        assertThat(output.headers().firstValue("Content-Type")).hasValue("text/plain;charset=UTF-8");
        assertThat(output.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
        assertThat(ofAnotherRun.statusCode()).isEqualTo(404);
    }
}
