package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The variations of a shutdown that depend on real connections, real time or real logins. */
@Tag(Part.LAB)
class ShutdownIT extends ScenarioIT {

    @Test
    void doesNotAskAgainAtOnceAfterAPersonSaidWait() {
        hosts.fault("ovs-m2", "frozen-flush", Map.of());
        Run run = startAndApprove();
        run.awaitTask("Task_DecideLongFlush");
        // slow answers let the decision arrive while a sample is being taken
        hosts.fault("ovs-m2", "slow", Map.of("delay", 2_000));
        await("a look is under way").until(() -> unanswered(run) > 0);

        run.decide("operator", "Task_DecideLongFlush", "wait");

        run.awaitTask("Task_DecideLongFlush");
        Duration leftAlone = jdbc.sql("select min(END_TIME_), max(START_TIME_) from ACT_HI_TASKINST"
                        + " where ROOT_PROC_INST_ID_ = ? and TASK_DEF_KEY_ = 'Task_DecideLongFlush'")
                .param(run.id())
                .query((row, index) -> Duration.between(
                        row.getTimestamp(1).toInstant(), row.getTimestamp(2).toInstant()))
                .single();
        assertThat(leftAlone).isGreaterThanOrEqualTo(Duration.ofSeconds(4));
        hosts.fix("ovs-m2", "slow");
        hosts.fix("ovs-m2", "frozen-flush");
        await().atMost(Duration.ofSeconds(60)).until(() -> run.tasks().isEmpty());
        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
    }

    private long unanswered(Run run) {
        return jdbc.sql("select count(*) from command where root_id = ? and ended_at is null")
                .param(run.id())
                .query(Long.class)
                .single();
    }

    @Test
    void proceedsWithoutTheRestOfAFlushOnlyWithASecondPerson() {
        hosts.fault("ovs-m2", "frozen-flush", Map.of());
        Run run = startAndApprove();
        run.decide("approver", "Task_DecideLongFlush", "proceed");

        assertThat(run.shown("approver", "Task_ConfirmForce", "force").asText())
                .containsPattern("\"size\":\"[0-9.]+ [KMG]iB\"");
        Desk.Answer byTheSame = run.answer("approver", "Task_ConfirmForce", Map.of("decision", "confirm"));
        assertThat(byTheSame.ok()).isFalse();
        assertThat(byTheSame.message()).contains("someone other than approver");
        Desk admin = new Desk(port, "admin");
        assertThat(run.answer("admin", "Task_ConfirmForce", Map.of("decision", "confirm"))
                        .message())
                .contains("needs a member of the group 'approver'");
        admin.put("/engine-rest/group/approver/members/admin", Map.of());
        run.decide("admin", "Task_ConfirmForce", "confirm");
        admin.delete("/engine-rest/group/approver/members/admin");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(run.ending()).matches("Environment is off, [1-9] volumes? (was|were) not flushed");
        JsonNode live = admin.get("/runs/" + run.id() + "/live").body();
        assertThat(live.path("instances"))
                .filteredOn(each -> each.path("calledFrom").asText().equals("Call_PowerOffMasters"))
                .extracting(each -> each.path("nodes").toString())
                .as("the node of each process")
                .containsExactlyInAnyOrder("[\"ovs-m1\"]", "[\"ovs-m2\"]", "[\"ovs-m3\"]");
        JsonNode leftOut = live.path("leftOut");
        assertThat(leftOut).as(leftOut.toString()).hasSize(1);
        assertThat(leftOut.at("/0/way").asText()).isEqualTo("leftOut");
        assertThat(leftOut.at("/0/what").asText()).matches("[1-9] volumes?");
        assertThat(jdbc.sql("select things from debt where root_id = ? and kind = 'UNFLUSHED'")
                        .param(run.id())
                        .query(String.class)
                        .single()
                        .lines())
                .anyMatch(volume -> volume.matches("\\S+ of \\S+ \\(vpool1/\\S+\\), [0-9.]+ [KMG]iB"));
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    @Test
    void goesOnWhenTheLineIsCutInTheMiddleOfAStep() {
        hosts.fault("ovs-m2", "drops-line", Map.of("match", "volumes-begin", "when", "during", "count", 1));
        hosts.fault("ovs-e1", "drops-line", Map.of("match", "vm-shutdown", "when", "after", "count", 2));
        Run run = startAndApprove();

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(hosts.effects("snapshot made")).hasSize(12);
        assertThat(hosts.effects("vm shutdown asked"))
                .extracting(effect -> effect.object())
                .doesNotHaveDuplicates();
    }

    @Test
    void sendsNothingToANodeWithAnotherHostKeyAndDoesNotGoOn() {
        hosts.fault("ovs-m3", "host-key-changed", Map.of());
        Run run = start(SHUTDOWN);

        Desk.Answer answer = run.answer("operator", "Task_ApprovePlan", Map.of("decision", "approve"));

        assertThat(answer.ok()).isFalse();
        assertThat(answer.message()).contains("ovs-m3", "SHA256:");
        JsonNode choices = new Desk(port, "operator")
                .get("/runs/" + run.id() + "/questions")
                .body()
                .at("/0/choices");
        assertThat(choices.findValuesAsText("value")).containsExactly("approve", "reject");
        assertThat(choices.at("/0/whyNot").asText()).startsWith("A pre-flight check blocks this plan.");
        assertThat(choices.at("/1/whyNot").asText()).isEmpty();
        assertThat(hosts.journal("ovs-m3")).isEmpty();
        run.decide("operator", "Task_ApprovePlan", "reject");
        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
    }
}
