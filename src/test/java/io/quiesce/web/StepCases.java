package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.record.results.ResultColumn;
import io.quiesce.record.results.ResultRow;
import io.quiesce.record.results.ResultTable;
import io.quiesce.record.results.StepResults;
import io.quiesce.record.transcript.Origin;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands and results of one step. Run by {@link RunsIT}. */
interface StepCases extends TidyUpRuns {

    private void record(Origin origin, String line, int exit, String output) {
        transcript()
                .runner(new ScriptedCommandRunner().when(line).exits(exit, output, ""), origin, () -> true)
                .run(NODE, Command.readOnly("probe", line, Duration.ofSeconds(5)));
    }

    private JsonNode step(String run, String path) {
        return json("aude", "/runs/" + run + "/steps/" + path);
    }

    @Tag(Part.POSTGRESQL)
    @Test
    default void aStepHasTheCommandsOfItsPhaseEvenIfATaskIdIsShared() {
        String run = start("because");
        record(workAt(run, "Task_Ask", "Task_Ask"), "own", 0, "");
        complete(run, "Task_Ask");
        record(workAt(run, "Task_Broom", "Task_Ask"), "called", 0, "");

        assertThat(step(run, "Task_Ask").findValuesAsText("line")).containsExactly("own");
        assertThat(step(run, "Call_Sweep").findValuesAsText("line")).containsExactly("called");
        assertThat(step(run, "Task_Ask,Call_Sweep").findValuesAsText("line")).containsExactly("own", "called");
        assertThat(step(run, "Task_After").path("rows")).isEmpty();
    }

    @Test
    default void pollsAreOneRowWithTheLastOutputButAFailureStaysApart() {
        String run = start("because");
        Origin work = workAt(run, "Task_Ask", "Task_Ask");
        record(work, "poll", 0, "2 left");
        record(work, "poll", 1, "broken");
        record(work, "poll", 0, "0 left");

        assertThat(step(run, "Task_Ask").path("rows"))
                .extracting(row ->
                        row.path("times") + " " + row.at("/command/out/text").asText())
                .containsExactly("2 0 left", "1 broken");
        assertThat(step(run, "Task_Ask?how=errors").findValuesAsText("exit")).containsExactly("1");
        assertThat(step(run, "Task_Ask?node=other").path("rows")).isEmpty();
    }

    @Test
    default void aLongStepOpensAtItsLastCommands() {
        String run = start("because");
        Origin work = workAt(run, "Task_Ask", "Task_Ask");
        for (int number = 1; number <= 52; number++) {
            record(work, "probe " + number, 0, "");
        }

        assertThat(step(run, "Task_Ask").findValuesAsText("line"))
                .startsWith("probe 3")
                .endsWith("probe 52");
        assertThat(step(run, "Task_Ask").path("hasEarlier").asBoolean()).isTrue();
        assertThat(step(run, "Task_Ask?page=1").findValuesAsText("line")).containsExactly("probe 1", "probe 2");
        assertThat(get("aude", "/runs/" + run + "/steps/Task_Ask?page=-1").statusCode())
                .isEqualTo(400);
        assertThat(get("aude", "/runs/none/steps/Task_Ask").statusCode()).isEqualTo(404);
    }

    @Test
    default void aResultIsServedOnlyUnderItsOwnRun() {
        String run = start("because");
        ResultRow row = new ResultRow("v1", "ovs-m1", true, "flushed", Map.of("disk", "db.raw"));
        bean(StepResults.class)
                .save(
                        workAt(run, "Task_Ask", "Task_Ask"),
                        new ResultTable(
                                "flush", "Flush", "1 of 1", List.of(ResultColumn.text("disk", "Disk")), List.of(row)));

        String path = "/results/" + live("aude", run).at("/results/0/no");

        assertThat(json("aude", "/runs/" + run + path).at("/rows/0/cells/disk").asText())
                .isEqualTo("db.raw");
        assertThat(get("aude", "/runs/" + start("another") + path).statusCode()).isEqualTo(404);
    }
}
