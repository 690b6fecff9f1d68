package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.Sample;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.camunda.bpm.engine.task.Task;
import org.junit.jupiter.api.Test;

/** The state of one run, as JSON and as a stream of events. Run by {@link RunsIT}. */
interface LiveRunCases extends TidyUpRuns {

    @Test
    default void saysWhoRunsWhatWhyAndWhere() {
        String run = start("clean \"everything\"");

        JsonNode live = live("olga", run);

        assertThat(live.at("/run/id").asText()).isEqualTo(run);
        assertThat(live.at("/run/runbook/key").asText()).isEqualTo("tidy-up");
        assertThat(live.at("/run/runbook/name").asText()).isEqualTo("Tidy up");
        assertThat(live.at("/run/cluster").asText()).isEqualTo("ovs-lab");
        assertThat(live.at("/run/person").asText()).isEqualTo("olga");
        assertThat(live.at("/run/reason").asText()).isEqualTo("clean \"everything\"");
        assertThat(live.at("/run/state").asText()).isEqualTo("running");
        assertThat(live.at("/run/ended").isNull()).isTrue();
        assertThat(live.at("/run/ending").isNull()).isTrue();
    }

    @Test
    default void namesTheNodeThatARunIsAbout() {
        String ofANode = start("because", "ovs-lab/ovs-m1");

        assertThat(live("olga", ofANode).at("/run/node").asText()).isEqualTo("ovs-m1");
        assertThat(get("olga", "/runs/" + ofANode).body())
                .contains("<title>Tidy up, ovs-lab/ovs-m1 · Quiesce</title>", "<dt>Node</dt><dd>ovs-m1</dd>");
        assertThat(get("olga", "/runs").body()).contains(">ovs-lab/ovs-m1</a></td>");
    }

    @Test
    default void namesNoNodeForARunAboutTheWholeCluster() {
        String ofTheCluster = start("because", "ovs-lab");

        assertThat(get("olga", "/runs").body()).contains(">ovs-lab</a></td>");
        assertThat(live("olga", ofTheCluster).at("/run/node").asText()).isEmpty();
        assertThat(get("olga", "/runs/" + ofTheCluster).body())
                .contains("<title>Tidy up, ovs-lab · Quiesce</title>")
                .doesNotContain("<dt>Node</dt>");
    }

    @Test
    default void keepsTheReasonOfTheStartWhenSomebodyOverwritesTheVariable() {
        String run = start("the true reason");
        runtime().setVariables(run, Map.of("reason", "another one", "cluster", "elsewhere"));

        JsonNode live = live("aude", run);

        assertThat(live.at("/run/reason").asText()).isEqualTo("the true reason");
        assertThat(live.at("/run/cluster").asText()).isEqualTo("ovs-lab");
    }

    @Test
    default void showsWhereTheTokensAreInTheRunAndInWhatItCalls() {
        String run = start("because");
        complete(run, "Task_Ask");

        JsonNode live = live("olga", run);

        JsonNode root = live.at("/instances/0");
        JsonNode called = live.at("/instances/1");
        assertThat(texts(root.at("/active"))).containsExactly("Call_Sweep");
        assertThat(texts(root.at("/finished"))).contains("Start_TidyUp", "Task_Ask");
        assertThat(root.at("/flows").findValuesAsText("id"))
                .containsExactly("Flow_TidyUp_Before", "Flow_Before_Ask", "Flow_Ask_Sweep");
        assertThat(called.at("/parent").asText()).isEqualTo(run);
        assertThat(called.at("/calledFrom").asText()).isEqualTo("Call_Sweep");
        assertThat(called.at("/runbook/name").asText()).isEqualTo("Sweep");
        assertThat(texts(called.at("/active"))).containsExactly("Task_Broom");
        assertThat(called.at("/flows/0/id").asText()).isEqualTo("Flow_Sweep_Broom");
    }

    @Test
    default void showsTheTasksThatWaitAndForWhom() {
        String run = start("because");

        JsonNode waiting = live("aude", run).at("/tasks");

        assertThat(waiting).hasSize(1);
        assertThat(waiting.at("/0/name").asText()).isEqualTo("Ask somebody");
        assertThat(texts(waiting.at("/0/groups"))).containsExactly("approver", "operator");
    }

    @Test
    default void showsAnIncidentWhereItArose() {
        String run = start("because");
        complete(run, "Task_Ask");
        Task broom = task(run, "Task_Broom");
        runtime().createIncident("stepOutcome", broom.getExecutionId(), "", "no broom <b>anywhere</b>");

        JsonNode live = live("olga", run);

        assertThat(live.at("/instances/0/incidents")).isEmpty();
        assertThat(live.at("/instances/1/incidents/0/activity").asText()).isEqualTo("Task_Broom");
        assertThat(live.at("/instances/1/incidents/0/text").asText()).isEqualTo("no broom <b>anywhere</b>");
    }

    @Test
    default void saysHowARunEndedInTheWordsOfItsEnd() {
        String run = finish(start("because"));

        JsonNode live = live("aude", run);

        assertThat(live.at("/run/state").asText()).isEqualTo("ended");
        assertThat(live.at("/run/outcome").asText()).isEqualTo("End_EverythingIsTidy");
        assertThat(live.at("/run/ending").asText()).isEqualTo("Everything is tidy");
        assertThat(live.at("/tasks")).isEmpty();
        assertThat(texts(live.at("/instances/0/active"))).isEmpty();
        assertThat(get("aude", "/runs/" + run).body()).contains("Everything is tidy");
    }

    @Test
    default void saysThatARunWasDeleted() {
        String run = start("because");
        runtime().deleteProcessInstance(run, "wrong cluster");

        JsonNode live = live("aude", run);

        assertThat(live.at("/run/state").asText()).isEqualTo("deleted");
        assertThat(live.at("/run/ending").asText()).isEqualTo("Deleted: wrong cluster");
        assertThat(texts(live.at("/instances/0/cancelled"))).contains("Task_Ask");
    }

    @Test
    default void showsTheLatestDrainAndTheNamesOfTheEarlierOnes() {
        String run = start("because");
        Instant begin = Instant.parse("2026-03-01T10:00:00Z");
        transcript()
                .forRun(run)
                .recordSample("virtual-machines", new Sample(begin, 2, 6, "virtual machines", "[]", ""));
        transcript().forRun(run).recordSample("flush", new Sample(begin.plusSeconds(60), 12, 12, "volumes", "[]", ""));
        String rows = "[{\"what\":\"vol-1\",\"node\":\"ovs-m1\"}]";
        transcript().forRun(run).recordSample("flush", new Sample(begin.plusSeconds(90), 1, 12, "volumes", rows, ""));

        JsonNode drain = live("olga", run).at("/drain");
        JsonNode earlier = json("olga", "/runs/" + run + "/live?drain=virtual-machines");

        assertThat(drain.at("/name").asText()).isEqualTo("flush");
        assertThat(drain.at("/left").asLong()).isEqualTo(1);
        assertThat(drain.at("/total").asLong()).isEqualTo(12);
        assertThat(drain.at("/unit").asText()).isEqualTo("volumes");
        assertThat(drain.at("/samples/0/0").asLong())
                .isEqualTo(begin.plusSeconds(60).toEpochMilli());
        assertThat(drain.at("/samples/1/1").asLong()).isEqualTo(1);
        assertThat(drain.at("/rows/0/what").asText()).isEqualTo("vol-1");
        assertThat(texts(earlier.at("/drains"))).containsExactly("virtual-machines", "flush");
        assertThat(earlier.at("/drain/left").asLong()).isEqualTo(2);
    }

    @Test
    default void tellsWhenTasksWaitedAndCalledProcessesWereOn() {
        String run = start("because");
        complete(run, "Task_Ask");

        JsonNode spans = live("olga", run).at("/spans");

        assertThat(spans)
                .extracting(
                        span -> span.path("activity").asText(),
                        span -> span.path("kind").asText(),
                        span -> span.path("ended").isNull())
                .containsExactlyInAnyOrder(
                        tuple("Task_Ask", "task", false),
                        tuple("Call_Sweep", "phase", true),
                        tuple("Task_Broom", "task", true));
        assertThat(spans.at("/0/name").asText()).isEqualTo("Ask somebody");
    }

    @Test
    default void servesTheFormValuesOfADecision() {
        String run = start("because");
        transcript().recordDecision(run, "t", "Task_Ask", "arno", "skip", "", "{\"drain\":{\"left\":3}}");
        String other = start("because");
        String number = live("olga", run).at("/decisions/0/no").asText();

        assertThat(json("aude", "/runs/" + run + "/decisions/" + number)
                        .at("/drain/left")
                        .asInt())
                .isEqualTo(3);
        assertThat(get("aude", "/runs/" + other + "/decisions/" + number).statusCode())
                .isEqualTo(404);
    }

    @Test
    default void streamsEachChangeToAllClientsUntilTheRunEnds() throws InterruptedException {
        String run = start("because");

        try (Events first = follow("olga", run);
                Events second = follow("aude", run)) {
            assertThat(first.next().at("/run/id").asText()).isEqualTo(run);
            assertThat(second.next().at("/commandCount").asInt()).isZero();
            recordOutput(run, "df", HOSTILE);
            await().atMost(PATIENCE)
                    .until(() -> first.next().at("/commands/0/out/text").asText(), HOSTILE::equals);
            await().atMost(PATIENCE)
                    .until(() -> second.next().at("/commandCount").asInt(), Integer.valueOf(1)::equals);
            finish(run);
            await().atMost(PATIENCE).until(() -> first.next().at("/run/state").asText(), "ended"::equals);
            assertThat(first.isOver()).isTrue();
        }
    }

    @Test
    default void tellsOfARunThatIsOverOnce() throws InterruptedException {
        String run = finish(start("because"));

        try (Events events = follow("olga", run)) {
            assertThat(events.next().at("/run/state").asText()).isEqualTo("ended");
            assertThat(events.isOver()).isTrue();
        }
    }

    @Test
    default void hasNoEventsOfARunThatIsNotThere() {
        assertThat(get("olga", "/runs/no-such-run/events").statusCode()).isEqualTo(404);
    }

    @Test
    default void findsTheRunOfAProcessInstanceAlsoOfACalledOne() {
        String run = start("because");
        complete(run, "Task_Ask");
        String called = task(run, "Task_Broom").getProcessInstanceId();

        assertThat(json("aude", "/runs/of-instance/" + called).path("run").asText())
                .isEqualTo(run);
        assertThat(json("aude", "/runs/of-instance/" + run).path("run").asText())
                .isEqualTo(run);
        assertThat(get("aude", "/runs/of-instance/none").statusCode()).isEqualTo(404);
    }

    @Test
    default void showsDecisionsAndNotes() {
        String run = start("because");
        transcript().recordDecision(run, "4711", "Task_Ask", "arno", "approve", "looks fine", "{}");
        transcript().note(run, "The lease was taken over.");

        JsonNode live = live("aude", run);

        assertThat(live.at("/decisions/0/taskName").asText()).isEqualTo("Ask somebody");
        assertThat(live.at("/decisions/0/choice").asText()).isEqualTo("approve");
        assertThat(live.at("/decisions/0/person").asText()).isEqualTo("arno");
        assertThat(live.at("/notes/0/text").asText()).isEqualTo("The lease was taken over.");
    }

    @Test
    default void findsTheRunOfATaskAlsoInACalledProcess() {
        String run = start("because");
        complete(run, "Task_Ask");
        Task broom = task(run, "Task_Broom");

        JsonNode found = json("arno", "/runs/of-task/" + broom.getId());

        assertThat(found.at("/run").asText()).isEqualTo(run);
        assertThat(found.at("/instance").asText()).isEqualTo(broom.getProcessInstanceId());
        assertThat(get("arno", "/runs/of-task/none").statusCode()).isEqualTo(404);
    }

    @Test
    default void saysHowManyNotesAndDecisionsThereAreBesideTheNewest() {
        String run = start("because");
        for (int number = 1; number <= 201; number++) {
            transcript().note(run, "note " + number);
        }
        transcript().recordDecision(run, "t", "Task_Ask", "arno", "skip", "", "{}");

        JsonNode live = live("aude", run);

        assertThat(live.at("/notes")).hasSize(200);
        assertThat(live.at("/notes/0/text").asText()).isEqualTo("note 201");
        assertThat(live.at("/noteCount").asInt()).isEqualTo(201);
        assertThat(live.at("/decisionCount").asInt()).isEqualTo(1);
    }

    @Test
    default void hasTheCommentsThatPeopleAddInTasklist() {
        String run = start("because", "commented");
        String address = "/engine-rest/task/" + task(run, "Task_Ask").getId() + "/comment/create";

        assertThat(post("olga", address, "{\"message\":\"the fan is loud\"}").statusCode())
                .isEqualTo(200);

        String note = "olga on the task 'Ask somebody': the fan is loud";
        assertThat(live("aude", run).at("/notes/0/text").asText()).isEqualTo(note);
        assertThat(json("aude", "/runs/" + run + "/record.json")
                        .at("/run/notes/0/text")
                        .asText())
                .isEqualTo(note);
        assertThat(searchHits("text=loud&cluster=commented")).containsExactly(run);
    }

    @Test
    default void refusesACommentThatIsTooLong() {
        String address =
                "/engine-rest/task/" + task(start("because"), "Task_Ask").getId() + "/comment/create";

        assertThat(parsed(post("olga", address, "{\"message\":\"" + "x".repeat(5000) + "\"}"))
                        .at("/message")
                        .asText())
                .isEqualTo("The comment has 5000 characters, expected 3400 at the most.");
    }

    private Events follow(String person, String run) {
        return new Events(send(
                request(person, "/runs/" + run + "/events").header("Accept", "text/event-stream"),
                BodyHandlers.ofInputStream()));
    }

    /** Reads the event stream of a run page, with a generous timeout for each event. */
    final class Events implements AutoCloseable {

        private static final String OVER = "";
        private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        private final InputStream line;

        Events(HttpResponse<InputStream> answer) {
            assertThat(answer.headers().firstValue("Content-Type").orElse("")).startsWith("text/event-stream");
            line = answer.body();
            Thread reader = new Thread(() -> {
                new BufferedReader(new InputStreamReader(line, StandardCharsets.UTF_8))
                        .lines()
                        .filter(text -> text.startsWith("data:"))
                        .forEach(text -> told.add(text.substring("data:".length())));
                told.add(OVER);
            });
            reader.setDaemon(true);
            reader.start();
        }

        JsonNode next() throws InterruptedException {
            String event = told.poll(20, TimeUnit.SECONDS);
            assertThat(event).as("an event").isNotNull().isNotEqualTo(OVER);
            return Json.readTree(event, event);
        }

        boolean isOver() throws InterruptedException {
            return OVER.equals(told.poll(20, TimeUnit.SECONDS));
        }

        @Override
        public void close() {
            try {
                line.close();
            } catch (IOException closedAlready) {
                // the server closed the stream first
            }
        }
    }
}
