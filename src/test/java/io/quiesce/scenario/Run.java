package io.quiesce.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.run.step.FailureAssert;
import io.quiesce.run.step.FailureReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.core.ConditionFactory;

/** A run as people see it over REST. */
public final class Run {

    /** Only a broken run takes this long, even on a busy machine. */
    public static final Duration PATIENCE = Duration.ofMinutes(4);

    /** Each poll is a request with a login. Faster polling would take CPU from the lab and the engine. */
    private static final Duration LOOK_EVERY = Duration.ofMillis(250);

    /** After this many polls, a wait polls half as often. */
    private static final int QUICK_POLLS = 8;

    /** Only one poll in this many also asks whether the wait has become pointless. */
    private static final int POLLS_PER_CHECK = 4;

    private static final Duration SETTLED_WITHIN = Duration.ofSeconds(20);

    private final int port;
    private final String id;
    private final String businessKey;

    public Run(int port, String id) {
        this(port, id, LabHosts.CLUSTER);
    }

    public Run(int port, String id, String businessKey) {
        this.port = port;
        this.id = id;
        this.businessKey = businessKey;
    }

    /** Starts a runbook as the operator. A refusal fails the test. */
    public static Run start(int port, String runbook, Map<String, Object> values) {
        Desk.Answer answer = new Desk(port, "operator").start(runbook, values);
        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(200);
        String node = values.containsKey("node") ? "/" + values.get("node") : "";
        return new Run(port, answer.body().path("id").asText(), values.get("cluster") + node);
    }

    public String id() {
        return id;
    }

    /** Starts the follow-up runbook that this run's page offers. */
    public Run next(String runbook) {
        Desk operator = new Desk(port, "operator");
        assertThat(operator.post("/runs/" + id + "/next", null).status()).isEqualTo(302);
        JsonNode begun = operator.get("/engine-rest/process-instance?processDefinitionKey=" + runbook)
                .body();
        return new Run(port, begun.at("/0/id").asText(), businessKey.split("/")[0]);
    }

    /** Waits until the run asks about a failure. */
    public FailureAssert assertThatFailure() {
        return FailureAssert.assertThatVariable(
                shown("Task_ResolveFailure", "failure").asText());
    }

    /** Asserts that a step has failed for this reason, and decides as the operator. */
    public void resolveFailure(FailureReason reason, String decision) {
        assertThatFailure().hasReason(reason);
        decide("operator", "Task_ResolveFailure", decision);
    }

    public void resolveFailure(FailureReason reason, String node, String decision) {
        assertThatFailure().isOn(node);
        resolveFailure(reason, decision);
    }

    /** Asserts that a step's failure has this value, such as a node or a host's output, and decides as the operator. */
    public void resolveFailure(String value, String decision) {
        assertThat(shown("Task_ResolveFailure", "failure").toString()).contains(value);
        decide("operator", "Task_ResolveFailure", decision);
    }

    /** The tasks of this run that wait now, by their ids in the diagram. */
    public List<String> tasks() {
        List<String> keys = new ArrayList<>();
        openTasks().forEach(task -> keys.add(task.path("taskDefinitionKey").asText()));
        return keys;
    }

    private JsonNode openTasks() {
        return new Desk(port, "admin")
                .get("/engine-rest/task?processInstanceBusinessKey=" + businessKey)
                .body();
    }

    /** Waits for a task; fails at once if the run ends or stops with an incident instead. */
    public String awaitTask(String key) {
        AtomicInteger polls = new AtomicInteger();
        return polling()
                .until(
                        () -> {
                            for (JsonNode task : openTasks()) {
                                if (task.path("taskDefinitionKey").asText().equals(key)) {
                                    return task.path("id").asText();
                                }
                            }
                            if (polls.incrementAndGet() % POLLS_PER_CHECK == 0) {
                                assertMayStillAsk(key);
                            }
                            return "";
                        },
                        found -> !found.isEmpty());
    }

    private static ConditionFactory polling() {
        return await().atMost(PATIENCE)
                .pollDelay(LOOK_EVERY)
                .pollInterval((polls, previous) -> LOOK_EVERY.multipliedBy(polls < QUICK_POLLS ? 1 : 2));
    }

    private void assertMayStillAsk(String key) {
        assertThat(incidents()).as("incidents while waiting for " + key).isEmpty();
        assertThat(ended())
                .as(() -> "the run ended (%s) instead of asking %s".formatted(outcome(), key))
                .isFalse();
    }

    /** Completes a task. */
    public Desk.Answer answer(String person, String key, Map<String, Object> values) {
        return new Desk(port, person).post("/engine-rest/task/" + awaitTask(key) + "/complete", Desk.variables(values));
    }

    /** Decides at a task and asserts that the answer is accepted. */
    public void decide(String person, String key, String decision) {
        Desk.Answer answer = answer(person, key, Map.of("decision", decision, "comment", "because of the test"));
        assertThat(answer.status())
                .as(key + " " + decision + ": " + answer.body())
                .isEqualTo(204);
    }

    /** An administrator writes process variables, as a mistaken program might. */
    public void write(Map<String, ?> variables) {
        Map<String, Object> modifications = new HashMap<>();
        variables.forEach((name, value) -> modifications.put(name, Map.of("value", value)));
        assertThat(new Desk(port, "admin")
                        .post(
                                "/engine-rest/process-instance/" + id + "/variables",
                                Map.of("modifications", modifications))
                        .ok())
                .isTrue();
    }

    public void approve() {
        decide("operator", "Task_ApprovePlan", "approve");
    }

    /**
     * Waits for the end, and fails early if an unexpected task stays open. On a busy machine a task may appear briefly
     * and close by itself.
     */
    public String end() {
        AtomicInteger polls = new AtomicInteger();
        AtomicLong lastWithoutTask = new AtomicLong(System.nanoTime());
        polling().until(() -> {
            boolean ended = ended();
            if (!ended && polls.incrementAndGet() % POLLS_PER_CHECK != 0) {
                return false;
            }
            assertThat(incidents()).as("incidents").isEmpty();
            List<String> asked = ended ? List.of() : tasks();
            if (asked.isEmpty()) {
                lastWithoutTask.set(System.nanoTime());
            } else if (System.nanoTime() - lastWithoutTask.get() > SETTLED_WITHIN.toNanos()) {
                throw new AssertionError("tasks that nobody answers: " + asked + ", " + failures());
            }
            return ended;
        });
        return outcome();
    }

    /** Returns the failures that the open tasks show, and why a series has paused. */
    private String failures() {
        StringBuilder failures = new StringBuilder();
        for (String variable : List.of("failure", "seriesProgress")) {
            openTasks()
                    .forEach(task -> failures.append(new Desk(port, "admin")
                            .get("/engine-rest/task/%s/variables/%s?deserializeValue=false"
                                    .formatted(task.path("id").asText(), variable))
                            .body()
                            .path("value")
                            .asText()));
        }
        return failures.toString();
    }

    public boolean ended() {
        String state = history().path("state").asText();
        return !state.equals("ACTIVE");
    }

    public String state() {
        return history().path("state").asText();
    }

    private JsonNode history() {
        return new Desk(port, "admin")
                .get("/engine-rest/history/process-instance/" + id)
                .body();
    }

    public String outcome() {
        return variable("outcome");
    }

    /** How the run ended, as its page says it. */
    public String ending() {
        return new Desk(port, "admin")
                .get("/runs/" + id + "/live")
                .body()
                .path("run")
                .path("ending")
                .asText();
    }

    /** Returns the last value of a variable of the root process, or "" if there is none. */
    public String variable(String name) {
        JsonNode found = new Desk(port, "admin")
                .get("/engine-rest/history/variable-instance?variableName=" + name + "&processInstanceId=" + id)
                .body();
        return found.isEmpty() ? "" : found.get(0).path("value").asText();
    }

    public List<String> incidents() {
        List<String> messages = new ArrayList<>();
        new Desk(port, "admin")
                .get("/engine-rest/incident")
                .body()
                .forEach(incident ->
                        messages.add(incident.path("incidentMessage").asText()));
        return messages;
    }

    public Desk.Answer abort(String person, String reason) {
        return new Desk(port, person).post("/runs/" + id + "/abort", Map.of("reason", reason));
    }

    /**
     * Deletes the instance as Cockpit does. Retries after a locking error, which occurs when a step moves the run's
     * token at the same moment.
     */
    public void delete() {
        polling().until(() -> {
            Desk.Answer answer =
                    new Desk(port, "admin").delete("/engine-rest/process-instance/" + id + "?skipCustomListeners=true");
            if (answer.status() != 204) {
                assertThat(answer.message())
                        .as("%d %s", answer.status(), answer.body())
                        .containsAnyOf("ENGINE-03005", "Deadlock", "Timeout trying to lock");
            }
            return answer.status() == 204;
        });
    }

    /** A Json variable that a task shows. */
    public JsonNode shown(String key, String variable) {
        return shown("operator", key, variable);
    }

    /** As {@link #shown(String, String)}, to somebody who may see the task. */
    public JsonNode shown(String person, String key, String variable) {
        return new Desk(port, person)
                .get("/engine-rest/task/" + awaitTask(key) + "/variables/" + variable + "?deserializeValue=false")
                .body()
                .path("value");
    }

    public static Map<String, Object> with(Map<String, Object> values, String name, Object value) {
        Map<String, Object> all = new TreeMap<>(values);
        all.put(name, value);
        return all;
    }
}
