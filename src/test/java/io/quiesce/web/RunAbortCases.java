package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Aborting a run. Run by {@link RunsIT}. */
interface RunAbortCases extends TidyUpRuns {

    @Test
    default void offersTheAbortOnlyToThoseWhoMay() {
        String run = start("because");

        assertThat(get("olga", "/runs/" + run).body()).contains("id=\"abort\"");
        assertThat(get("aude", "/runs/" + run).body()).doesNotContain("id=\"abort\"");
        assertThat(get("arno", "/runs/" + run).body()).doesNotContain("id=\"abort\"");
    }

    @Test
    default void abortsExactlyThisRun() {
        String run = start("because");
        String other = start("another");
        complete(run, "Task_Ask");

        HttpResponse<String> answer = abort("olga", run, "{\"reason\":\" the night shift is over \"}");

        assertThat(answer.statusCode()).isEqualTo(202);
        assertThat(parsed(answer).at("/run").asText()).isEqualTo(run);
        assertThat(parsed(answer).at("/text").asText()).startsWith("The run is being aborted");
        assertThat(task(run, "Task_CleanUp").getName()).isEqualTo("Clean up");
        assertThat(task(other, "Task_Ask").getName()).isEqualTo("Ask somebody");
    }

    @Test
    default void writesDownWhoAbortedAndWhy() {
        String run = start("because");
        abort("olga", run, "{\"reason\":\" the night shift is over \"}");

        assertThat(live("aude", run).at("/notes/0/text").asText())
                .isEqualTo("The run was aborted by olga: the night shift is over");
        JsonNode decision = live("aude", run).at("/decisions/0");
        assertThat(decision.path("choice").asText()).isEqualTo("abort");
        assertThat(decision.path("person").asText()).isEqualTo("olga");
        assertThat(decision.path("comment").asText()).isEqualTo("the night shift is over");
    }

    @Test
    default void refusesAnAbortByThoseWhoMayOnlyLook() {
        String run = start("because");

        HttpResponse<String> answer = abort("arno", run, "{\"reason\":\"I would like to\"}");

        assertThat(refusalMessage(403, answer)).isEqualTo("Only operators and administrators may abort a run.");
        assertThat(abort("aude", run, "{\"reason\":\"x\"}").statusCode()).isEqualTo(403);
        assertThat(abort("edda", run, "{\"reason\":\"x\"}").statusCode()).isEqualTo(403);
        assertThat(live("aude", run).at("/notes").findValuesAsText("text"))
                .containsExactly(
                        "edda was refused: Only operators, approvers, auditors and administrators may view runs. Editors may read the plan-only runs that they started.",
                        "aude was refused: Only operators and administrators may abort a run.",
                        "arno was refused: Only operators and administrators may abort a run.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"reason\":\"  \"}", "{\"reason\":null}", "not json", "[]"})
    default void refusesAnAbortWithoutAReason(String body) {
        String run = start("because");

        HttpResponse<String> answer = abort("olga", run, body);

        assertThat(refusalMessage(400, answer)).contains("reason").endsWith(".");
    }

    @Test
    default void refusesAReasonThatIsTooLong() {
        HttpResponse<String> answer = abort("olga", start("because"), "{\"reason\":\"" + "x".repeat(2001) + "\"}");

        assertThat(refusalMessage(400, answer)).isEqualTo("The reason has 2001 characters, at most 2000 are kept.");
    }

    @Test
    default void refusesAnAbortOfARunThatIsNotThere() {
        assertThat(abort("olga", "no-such-run", "{\"reason\":\"x\"}").statusCode())
                .isEqualTo(404);
    }

    @Test
    default void refusesAnAbortOfARunThatHasEnded() {
        String run = finish(start("because"));

        HttpResponse<String> ended = abort("olga", run, "{\"reason\":\"x\"}");
        assertThat(refusalMessage(409, ended)).contains("has already ended");
    }

    @Test
    default void refusesASecondAbort() {
        String run = start("because");
        abort("olga", run, "{\"reason\":\"first\"}");

        HttpResponse<String> again = abort("olga", run, "{\"reason\":\"second\"}");

        assertThat(refusalMessage(409, again)).isEqualTo("This run is already being aborted.");
        assertThat(live("aude", run).at("/notes").findValuesAsText("text"))
                .containsExactly(
                        "olga was refused: This run is already being aborted.", "The run was aborted by olga: first");
    }

    @Test
    default void refusesAnAbortPastThePointOfNoReturn() {
        String run = start("because");
        List.of("Task_Ask", "Task_Broom").forEach(task -> complete(run, task));

        HttpResponse<String> answer = abort("olga", run, "{\"reason\":\"too late\"}");

        assertThat(refusalMessage(409, answer))
                .isEqualTo("The runbook does not allow an abort at this point. The"
                        + " run continues. You can still answer its questions.");
        assertThat(task(run, "Task_After").getName()).isEqualTo("Put things away");
    }

    @Test
    default void offersTheAbortForAsLongAsItIsPossibleAndSaysSinceWhenItIsNot() {
        String run = start("because");
        JsonNode before = live("olga", run);
        List.of("Task_Ask", "Task_Broom").forEach(task -> complete(run, task));
        transcript().forRun(run).recordPointOfNoReturn("ovs-m1");

        JsonNode past = live("olga", run);
        String refusal = parsed(abort("olga", run, "{\"reason\":\"too late\"}"))
                .at("/message")
                .asText();
        complete(run, "Task_After");

        assertThat(before.at("/noAbort").isNull()).isTrue();
        assertThat(past.at("/noAbort").asText())
                .contains("ovs-m1 was asked to leave at", "You can still answer its questions.")
                .isEqualTo(refusal);
        assertThat(live("olga", run).at("/noAbort").isNull()).isTrue();
    }

    @Test
    default void reportsAnAbortInProgress() {
        String run = start("because");
        abort("olga", run, "{\"reason\":\"first\"}");

        assertThat(live("aude", run).at("/noAbort").asText()).isEqualTo("This run is already being aborted.");
    }

    private String refusalMessage(int status, HttpResponse<String> answer) {
        assertThat(answer.statusCode()).isEqualTo(status);
        return parsed(answer).at("/message").asText();
    }

    @Test
    default void takesTheVisitorFromTheLoginAndNotFromParameters() {
        String retry = "/runs/" + start("because") + "/retry?person=olga&groups=operator";

        assertThat(post("aude", retry, "{}").statusCode()).isEqualTo(403);
    }
}
