package io.quiesce.scenario.openvstorage;

import static io.quiesce.scenario.ShownFindings.ANY;
import static io.quiesce.steps.support.StepFailureReason.NO_NODE_SELECTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.openvstorage.restart.RestartCode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.steps.hosts.BmcCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An extra lost its power, nobody shut the environment down, and it does not come up as it should. */
@Tag("matrix")
class PowerOnIT extends ScenarioIT {

    private static final String NODE = "ovs-e1";
    private static final String BY_HAND = "Task_SwitchOnByHand";
    private static final Map<String, Object> RESTART =
            Map.of("cluster", LabHosts.CLUSTER, "reason", "the power work is done", "drainLimit", "PT5S");

    @BeforeEach
    void nobodyShutTheEnvironmentDown() {
        jdbc.sql("delete from shutdown_record").update();
        jdbc.sql("delete from controller").update();
    }

    /** Planning any run while a node is up verifies that node's controller. */
    private void somebodyLookedAtTheNodes() {
        Run run = start(SHUTDOWN);
        run.decide("operator", "Task_ApprovePlan", "reject");
        run.end();
    }

    private Run restart() {
        hosts.power(NODE, "off");
        Run run = start("open-vstorage-restart", RESTART);
        run.approve();
        return run;
    }

    /**
     * Waits until a person is asked about the node, and returns the missing nodes shown. On a busy machine the question
     * may come up for the masters first, when their first probe exceeds the limit.
     */
    private JsonNode awaitQuestion(Run run) {
        return await().atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(250))
                .until(() -> run.shown(BY_HAND, "nodes"), nodes -> nodes.toString()
                        .contains(NODE));
    }

    private void decide(Run run, String decision) {
        awaitQuestion(run);
        run.decide("operator", BY_HAND, decision);
    }

    private void assertComesBack(Run run) {
        assertThat(run.end()).isEqualTo("End_EnvironmentIsBack");
        assertThat(hosts.off()).isEmpty();
        assertThat(run.variable("comparison")).contains("no record");
        assertThat(hosts.effects("vm started")).isEmpty();
        assertThat(leases()).isZero();
    }

    /** Waits until the node is up. Other tests cover the rest of the run. */
    private void awaitNodesAndAbort(Run run) {
        // the phase ends once for the backend, once for each of three masters, and once for the extras
        await().atMost(Duration.ofSeconds(40))
                .until(() -> jdbc.sql("select count(*) from act_hi_actinst where act_id_ = 'End_NodesCameUp'"
                                        + " and root_proc_inst_id_ = ?")
                                .param(run.id())
                                .query(Long.class)
                                .single()
                        == 1 + 3 + 1);
        assertThat(hosts.off()).isEmpty();
        abort(run);
    }

    private void abort(Run run) {
        assertThat(run.abort("operator", "enough was seen").status()).isEqualTo(202);
        assertThat(run.end()).isEqualTo("End_RestartWasAborted");
        assertThat(notes(run)).anyMatch(note -> note.startsWith("ovs-m1 is up"));
        assertThat(leases()).isZero();
    }

    private String controlsSaid(Run run) {
        awaitQuestion(run);
        return jdbc.sql("select text_ from act_hi_varinst where root_proc_inst_id_ = ? and name_ = 'controlsSaid'"
                        + " and text_ <> ''")
                .param(run.id())
                .query(String.class)
                .single();
    }

    private void write(String variable, String value) {
        Desk admin = new Desk(port, "admin");
        JsonNode phases = admin.get("/engine-rest/process-instance?processDefinitionKey=power-on-nodes")
                .body();
        assertThat(phases).hasSize(1);
        assertThat(admin.put(
                                "/engine-rest/process-instance/"
                                        + phases.get(0).path("id").asText() + "/variables/" + variable,
                                Map.of("value", value, "type", "String"))
                        .ok())
                .isTrue();
    }

    @Test
    void aMissingRecordIsAFindingAndARejectedPlanTouchesNothing() {
        hosts.power(NODE, "off");
        Run run = start("open-vstorage-restart", RESTART);

        assertThat(run.shown("Task_ApprovePlan", "planView").toString()).contains("switch on and wait");
        ShownFindings.of(run).assertHas(RestartCode.NO_RECORD);
        run.decide("operator", "Task_ApprovePlan", "reject");

        assertThat(run.end()).isEqualTo("End_RestartWasAbandoned");
        assertThat(hosts.off()).containsExactly(NODE);
    }

    @Test
    void switchingANodeOnByHandClosesItsTask() {
        hosts.fault(NODE, "power-stuck-off", Map.of());
        Run run = restart();
        JsonNode nodes = awaitQuestion(run);
        assertThat(nodes.toString()).contains("1 of 2 not there yet", NODE, "its power is off");

        hosts.power(NODE, "on");

        await().atMost(Duration.ofSeconds(30)).until(() -> run.tasks().isEmpty());
        assertComesBack(run);
    }

    @Test
    void aWrongPasswordOfAControllerFailsAtOnceAndCanBeRetried() {
        hosts.fault(NODE, "bmc-wrong-password", Map.of());
        Run run = restart();
        assertThat(controlsSaid(run)).contains(NODE, "refused the login").doesNotContain("ovs-e2");

        hosts.mend(NODE, "bmc-wrong-password");
        decide(run, "retry");

        awaitNodesAndAbort(run);
    }

    @Test
    void theRunWaitsForANodeThatIsSwitchedOnByHand() {
        hosts.fault(NODE, "bmc-dead", Map.of());
        Run run = restart();
        awaitQuestion(run);

        decide(run, "wait");
        hosts.power(NODE, "on");

        awaitNodesAndAbort(run);
    }

    @Test
    void aNodeThatHangsIsCutOffOnlyWhenTwoPeopleSaySo() {
        somebodyLookedAtTheNodes();
        hosts.fault(NODE, "does-not-boot", Map.of());
        Run run = restart();
        decide(run, "force-off");
        assertThat(run.shown("approver", "Task_ConfirmForce", "force").asText())
                .contains(NODE, "not written to their disks");
        assertThat(run.answer("operator", "Task_ConfirmForce", Map.of("decision", "confirm"))
                        .ok())
                .isFalse();
        run.decide("approver", "Task_ConfirmForce", "refuse");
        awaitQuestion(run);
        assertThat(hosts.cutOff()).isEmpty();

        decide(run, "force-off");
        run.decide("approver", "Task_ConfirmForce", "confirm");
        await().atMost(Duration.ofSeconds(30)).until(() -> !hosts.cutOff().isEmpty());
        hosts.mend(NODE, "does-not-boot");

        awaitNodesAndAbort(run);
        assertThat(hosts.cutOff()).containsExactly(NODE);
    }

    @Test
    void aPersonCutsOffANodeWhoseControllerNothingProves() {
        // the controller shows no UUID, so a plan cannot match it to its node
        hosts.fault(NODE, "bmc-uuid", Map.of());
        somebodyLookedAtTheNodes();
        hosts.fault(NODE, "does-not-boot", Map.of());
        hosts.power(NODE, "off");
        Run run = start("open-vstorage-restart", RESTART);
        ShownFindings.of(run).assertHas(BmcCode.UNPROVED, "ovs-e1", ANY);
        run.approve();
        decide(run, "force-off");
        run.decide("approver", "Task_ConfirmForce", "confirm");

        assertThat(run.shown("Task_ResolveFailure", "failure").asText())
                .contains(
                        "nothing proves yet that the controller at https://127.0.0.1:",
                        "Cut the power of ovs-e1 by hand");
        assertThat(hosts.cutOff()).isEmpty();

        hosts.power(NODE, "off");
        hosts.mend(NODE, "does-not-boot");
        run.decide("operator", "Task_ResolveFailure", "retry");
        awaitNodesAndAbort(run);
        assertThat(notes(run)).anyMatch(note -> note.contains("is proved to be its own"));
    }

    @Test
    void aNodeThatCannotBeCutOffIsAFailureThatAPersonSkips() {
        hosts.fault(NODE, "does-not-boot", Map.of());
        Run run = restart();
        decide(run, "force-off");
        hosts.fault(NODE, "bmc-dead", Map.of());
        run.decide("approver", "Task_ConfirmForce", "confirm");
        assertThat(run.shown("Task_ResolveFailure", "failure").toString()).contains(NODE, "could not be asked");

        run.decide("operator", "Task_ResolveFailure", "skip");

        abort(run);
    }

    @Test
    void skippingANodeEndsTheRestartWithOpenIssues() {
        hosts.fault(NODE, "bmc-dead", Map.of());
        Run run = restart();

        decide(run, "skip");

        run.decide("operator", "Task_ResolveServices", "accept");
        assertThat(run.end()).isEqualTo("End_EnvironmentIsBackWithOpenIssues");
        assertThat(hosts.off()).containsExactly(NODE);
    }

    @Test
    void abandoningTheRestartLeavesTheNodesAsTheyAre() {
        hosts.fault(NODE, "bmc-dead", Map.of());
        Run run = restart();

        decide(run, "abandon");

        assertThat(run.end()).isEqualTo("End_RestartWasAbandoned");
        assertThat(notes(run)).anyMatch(note -> note.startsWith(NODE + " is "));
    }

    @Test
    void aVariableThatSomebodyWroteSelectsNoNode() {
        hosts.fault(NODE, "bmc-dead", Map.of());
        Run run = restart();
        awaitQuestion(run);

        write("group", "all");

        run.assertThatFailure().hasReason(NO_NODE_SELECTED).mentions("'all'");
        run.decide("operator", "Task_ResolveFailure", "retry");
        run.awaitTask("Task_ResolveFailure");
        write("group", "extras");
        run.decide("operator", "Task_ResolveFailure", "retry");
        awaitQuestion(run);
        write("group", "all");
        run.decide("operator", "Task_ResolveFailure", "abandon");
        assertThat(run.end()).isEqualTo("End_RestartWasAbandoned");
    }

    @Test
    void aDeletionFreesTheCluster() {
        hosts.fault(NODE, "bmc-dead", Map.of());
        Run run = restart();
        awaitQuestion(run);

        run.delete();

        await().atMost(Duration.ofSeconds(40)).until(() -> leases() == 0);
        assertThat(List.of(run.state())).isNotEmpty().doesNotContain("ACTIVE");
    }
}
