package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.task.Task;

/** Drives runs of the runbook "Tidy up" and asks for their pages. The runs of earlier tests stay in the database. */
public interface TidyUpRuns extends PageRequests {

    /** Markup, a terminal's colour code and an expression: a host may print them, and a person may type them. */
    String HOSTILE = "<script>alert('x')</script>\u001b[31m \"&\" ${7*7}";

    Duration PATIENCE = Duration.ofSeconds(20);
    Target NODE = new Target("ovs-lab", "ovs-m1");

    default Transcript transcript() {
        return bean(Transcript.class);
    }

    /** The runs on a page of the list, in their order. */
    default List<String> searchHits(String query) {
        awaitWords();
        HttpResponse<String> page = get("aude", "/runs?" + query);
        assertThat(page.statusCode()).as(page.body()).isEqualTo(200);
        return Pattern.compile("href=\"/runs/([0-9a-f-]{36})\"")
                .matcher(page.body())
                .results()
                .map(link -> link.group(1))
                .toList();
    }

    /** Commands become searchable a moment after they have run. */
    private void awaitWords() {
        await().atMost(PATIENCE)
                .until(() -> jdbc().sql("select count(*) from unread_command")
                                .query(Long.class)
                                .single()
                        == 0);
    }

    default String start(String reason) {
        return start(reason, "ovs-lab");
    }

    default String start(String reason, String businessKey) {
        identities().setAuthentication("olga", List.of("operator"));
        try {
            return runtime()
                    .startProcessInstanceByKey("tidy-up", businessKey, Map.of("cluster", "ovs-lab", "reason", reason))
                    .getId();
        } finally {
            identities().clearAuthentication();
        }
    }

    /** Completes all tasks, and returns the run. */
    default String finish(String run) {
        List.of("Task_Ask", "Task_Broom", "Task_After").forEach(task -> complete(run, task));
        return run;
    }

    default void breakStep(String run, String message) {
        runtime().createIncident("stepOutcome", task(run, "Task_Ask").getExecutionId(), "", message);
    }

    default void lease(String run) {
        bean(ClusterLocks.class)
                .take(new ClusterLock("ovs-lab", run, "tidy-up", "olga", "because", Map.of(), Instant.EPOCH));
    }

    default void complete(String run, String activity) {
        bean(TaskService.class).complete(task(run, activity).getId());
    }

    default Task task(String run, String activity) {
        return bean(TaskService.class).createTaskQuery().taskDefinitionKey(activity).list().stream()
                .filter(task -> run.equals(rootOf(task)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the run has no open task " + activity));
    }

    private String rootOf(Task task) {
        return runtime()
                .createProcessInstanceQuery()
                .processInstanceId(task.getProcessInstanceId())
                .singleResult()
                .getRootProcessInstanceId();
    }

    default void recordOutput(String run, String line, String output) {
        recordCommands(run, new ScriptedCommandRunner().when(line).prints(output), line);
    }

    default void recordCommands(String run, ScriptedCommandRunner nodes, String... lines) {
        var recorded = recordingRunner(run, nodes);
        for (String line : lines) {
            recorded.run(NODE, Command.readOnly(line, line, Duration.ofSeconds(5)));
        }
    }

    default HttpResponse<String> abort(String person, String run, String body) {
        return post(person, "/runs/" + run + "/abort", body);
    }

    default List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(text -> texts.add(text.asText()));
        return texts;
    }

    default void recordInput(String run, String input) {
        recordingRunner(run, new ScriptedCommandRunner().when("python2.7 -").prints(""))
                .run(
                        NODE,
                        Command.readOnly("python", "python2.7 -", Duration.ofSeconds(5))
                                .withInput(input));
    }

    /** Records a finished piece of work in the process instance of an open task. */
    default Origin workAt(String run, String task, String step) {
        String id = UUID.randomUUID().toString();
        execute("""
                insert into work (id, root_id, instance_id, runbook, step, bean, person, inputs, state, due_at, round, created_at)
                values (?, ?, ?, 'tidy-up', ?, 'sweep', 'olga', '{}', 'CLOSED', now(), 0, now())""", id, run, task(run, task).getProcessInstanceId(), step);
        return new Origin(run, id, step, "olga");
    }

    default CommandRunner recordingRunner(String run, ScriptedCommandRunner nodes) {
        return transcript().runner(nodes, new Origin(run, "work-1", "Task_Ask", "olga"), () -> true);
    }
}
