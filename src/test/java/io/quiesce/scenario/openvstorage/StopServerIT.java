package io.quiesce.scenario.openvstorage;

import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.openvstorage.shutdown.ServerCode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.LabHosts.Effect;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.ShownFindings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server is stopped only if the live state of the hosts shows that the cluster keeps its quorum. */
@Tag("matrix")
class StopServerIT extends ScenarioIT {

    private static final String STOP = "open-vstorage-stop-server";

    private static Map<String, Object> startValues(String node) {
        return Map.of("cluster", LabHosts.CLUSTER, "node", node, "reason", "a new fan", "vms", "stop");
    }

    private Run approvedRun(String node) {
        Run run = start(STOP, startValues(node));
        run.approve();
        return run;
    }

    private List<String> stoppedMachines() {
        return hosts.objectsOf("vm stopped");
    }

    @Tag("ci")
    @Test
    void stopsOneOfThreeMastersAndRefusesTheSecond() {
        Run first = approvedRun("ovs-m3");
        assertThat(first.end()).isEqualTo("End_ServerIsOff");
        assertThat(hosts.off()).containsExactly("ovs-m3");
        assertThat(notes(first)).anySatisfy(note -> assertThat(note).contains("ovsdb 2 of 3"));

        Run second = start(STOP, startValues("ovs-m2"));

        assertThat(second.end()).isEqualTo("End_ServerWasKeptOnline");
        assertThat(second.variable("keptOnline")).contains("Without ovs-m2, 1 of 3 members", "at least 2");
        assertThat(hosts.off()).containsExactly("ovs-m3");
        assertThat(stoppedMachines()).as("nothing was touched").doesNotContain("mail01");
    }

    @Tag("ci")
    @Test
    void aServerComesBackByOneClickWithWhatRanThere() {
        Run stop = approvedRun("ovs-e1");
        assertThat(stop.end()).isEqualTo("End_ServerIsOff");
        assertThat(stoppedMachines()).isNotEmpty();

        Run back = stop.next("open-vstorage-restart");
        back.approve();

        assertThat(back.end()).isEqualTo("End_EnvironmentIsBack");
        assertThat(hosts.off()).isEmpty();
        assertThat(hosts.effects("vm started").stream().map(Effect::object))
                .containsExactlyInAnyOrderElementsOf(stoppedMachines());
    }

    @Tag("ci")
    @Test
    void keepsAMasterOnlineIfAnotherFailsAfterTheApproval() {
        // holds the run between the approval and the power-off
        hosts.fault("ovs-m1", "frozen-flush", Map.of());
        Run run = approvedRun("ovs-m1");
        run.awaitTask("Task_DecideLongFlush");
        hosts.fault("ovs-m2", "arakoon-down", Map.of("database", "voldrv"));
        hosts.mend("ovs-m1", "frozen-flush");
        await().atMost(Duration.ofSeconds(30)).until(() -> run.tasks().isEmpty());

        assertThat(run.end()).isEqualTo("End_ServerWasKeptOnline");
        assertThat(run.variable("keptOnline")).contains("1 of 3 members of the Arakoon cluster voldrv");
        assertThat(hosts.off()).isEmpty();
        assertThat(hosts.effects("shutdown requested")).isEmpty();
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    @Tag("ci")
    @Test
    void keepsAServerOnlineWhoseMachinesMayNotBeStopped() {
        Run run = start(STOP, Run.with(startValues("ovs-e1"), "vms", "refuse"));

        assertThat(run.end()).isEqualTo("End_ServerWasKeptOnline");
        assertThat(run.variable("keptOnline"))
                .containsPattern(ShownFindings.sentence(ServerCode.VMS_RUN, List.of(ANY, ANY)))
                .contains("web01");
        assertThat(hosts.off()).isEmpty();
        assertThat(stoppedMachines()).isEmpty();
    }

    @Tag("ci")
    @Test
    void keepsAServerOnlineIfThePlanIsRejected() {
        Run run = start(STOP, startValues("ovs-e1"));

        run.decide("operator", "Task_ApprovePlan", "reject");

        assertThat(run.end()).isEqualTo("End_ServerWasKeptOnline");
        assertThat(hosts.effects()).noneMatch(effect -> !effect.effect().startsWith("service"));
    }

    @Tag("ci")
    @Test
    void leavesTheServerOnIfTheDrainOfItsMachinesOrVolumesIsAbandoned() {
        hosts.fault("ovs-e1", "acpi-deaf-vm", Map.of("vm", "web01"));
        Run machines = approvedRun("ovs-e1");
        machines.decide("operator", "Task_DecideLongVmDrain", "abandon");
        assertThat(machines.end()).isEqualTo("End_ServerWasKeptOnline");

        hosts.fault("ovs-m1", "frozen-flush", Map.of());
        Run volumes = approvedRun("ovs-m1");
        volumes.decide("operator", "Task_DecideLongFlush", "abandon");

        assertThat(volumes.end()).isEqualTo("End_ServerWasKeptOnline");
        assertThat(hosts.off()).isEmpty();
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    @Test
    void saysThatTheServerStaysOnIfItIgnoresTheShutdown() {
        hosts.fault("ovs-e2", "ignores-shutdown", Map.of());
        Run run = approvedRun("ovs-e2");

        run.decide("operator", "Task_ResolveFailure", "skip");

        assertThat(run.end()).isEqualTo("End_ServerWasKeptOnline");
        assertThat(notes(run)).anySatisfy(note -> assertThat(note).startsWith("ovs-e2 is up"));
    }

    /** The server has left the network but still has power, so the progress of its shutdown is unknown. */
    @Test
    void doesNotSayThatAServerStaysOnWhichHangsOnItsWayDown() {
        hosts.fault("ovs-e2", "hangs-in-shutdown", Map.of());
        Run run = approvedRun("ovs-e2");

        run.decide("operator", "Task_ResolveFailure", "abandon");

        assertThat(run.end()).isEqualTo("End_ServerMayBeOff");
        assertThat(run.ending()).startsWith("Server may be off, ");
    }

    @Tag("ci")
    @Test
    void stopsTheServerOfThePlanWhateverIsWrittenIntoVariables() {
        Run run = start(STOP, startValues("ovs-m3"));

        run.awaitTask("Task_ApprovePlan");
        run.write(Map.of("node", "ovs-m1", "serverGroup", "extras", "group", "extras"));
        run.approve();

        assertThat(run.end()).isEqualTo("End_ServerIsOff");
        assertThat(hosts.off()).containsExactly("ovs-m3");
    }

    @Tag("ci")
    @Test
    void letsOnlyOneOfTwoOperatorsStopAMaster() {
        Run first = start(STOP, startValues("ovs-m1"));

        Desk.Answer second = tryToStart("operator", STOP, startValues("ovs-m2"));

        assertThat(second.ok()).isFalse();
        assertThat(second.message()).contains("ovs-lab", "Stop one server", first.id(), "operator");
        first.approve();
        assertThat(first.end()).isEqualTo("End_ServerIsOff");
        assertThat(hosts.off()).containsExactly("ovs-m1");
    }

    @Tag("ci")
    @Test
    void anAbortLeavesNothingBehind() {
        hosts.fault("ovs-m1", "frozen-flush", Map.of());
        Run run = approvedRun("ovs-m1");
        run.awaitTask("Task_DecideLongFlush");

        assertThat(run.abort("operator", "changed my mind").status()).isEqualTo(202);

        await().atMost(Duration.ofSeconds(30)).until(run::ended);
        assertThat(run.outcome()).isEqualTo("End_StopWasAborted");
        assertThat(hosts.snapshotsLeft()).isEmpty();
        assertThat(hosts.off()).isEmpty();
        assertThat(leases()).isZero();
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    node | ''     | 'node' is missing
                    node | ovs-m9 | no node 'ovs-m9'
                    vms  | kill   | expected stop or refuse
                    """)
    void aStartWithAWrongVariableIsRefusedWithASentence(String variable, String value, String sentence) {
        Desk.Answer answer = tryToStart("operator", STOP, Run.with(startValues("ovs-e1"), variable, value));

        assertThat(answer.ok()).isFalse();
        assertThat(answer.message()).contains(sentence);
        assertThat(leases()).isZero();
    }

    @Tag("ci")
    @Test
    void aBackendNodeIsKeptOnline() {
        Run run = start(STOP, startValues("ovs-b1"));

        assertThat(run.end()).isEqualTo("End_ServerWasKeptOnline");
        assertThat(run.variable("keptOnline")).contains(ServerCode.BACKEND_NODE.text());
        assertThat(hosts.off()).isEmpty();
    }
}
