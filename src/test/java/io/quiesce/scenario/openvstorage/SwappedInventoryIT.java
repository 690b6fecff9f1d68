package io.quiesce.scenario.openvstorage;

import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.hosts.IdentityCode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.LabHosts.Effect;
import io.quiesce.scenario.OwnProcesses;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.scenario.engines.Forked;
import io.quiesce.steps.hosts.BmcCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests an inventory in which the ports or controllers of two nodes were swapped by mistake. */
@Tag("matrix")
class SwappedInventoryIT {

    private static final String STOP = "open-vstorage-stop-server";
    private static final String RESTART = "open-vstorage-restart";
    private static final String PORT = "port: \\d+";
    private static final String CONTROLLER = "https://127\\.0\\.0\\.1:\\d+";

    @RegisterExtension
    final OwnProcesses processes = new OwnProcesses();

    @TempDir
    Path directory;

    private int lab;
    private int engine;

    @BeforeEach
    void startTheLab() {
        lab = processes.own(Forked.lab(directory, 0.05)).awaitPort();
    }

    private void startWith(String inventory) throws IOException {
        Path swapped = Files.writeString(directory.resolve("swapped.yml"), inventory);
        engine = processes
                .own(Forked.start(
                        directory,
                        "engine",
                        List.of(
                                "--server.address=127.0.0.1",
                                "--server.port=0",
                                "--spring.datasource.url=" + Forked.database(directory),
                                "--quiesce.inventory=" + swapped,
                                "--quiesce.lab=true",
                                "--quiesce.drain.down-within=5s")))
                .awaitPort();
    }

    private String inventory() throws IOException {
        return Files.readString(directory.resolve("lab/inventory.yml"));
    }

    /** Returns the inventory with the matches of the pattern {@code what} swapped between two nodes. */
    private static String swap(String inventory, String one, String other, String what) {
        String first = settingOf(inventory, one, what);
        String second = settingOf(inventory, other, what);
        return inventory.replace(first, "\0").replace(second, first).replace("\0", second);
    }

    private static String settingOf(String inventory, String node, String what) {
        Matcher found = Pattern.compile("name: " + node + "\\n.*?(" + what + ")", Pattern.DOTALL)
                .matcher(inventory);
        assertThat(found.find()).isTrue();
        return found.group(1);
    }

    private Run start(String runbook, Map<String, Object> values) {
        return Run.start(engine, runbook, values);
    }

    private static Map<String, Object> startValues(String cluster, String node) {
        return Map.of("cluster", cluster, "node", node, "reason", "a new memory module");
    }

    private static List<Effect> effectsExceptServices(LabHosts hosts) {
        return hosts.effects().stream()
                .filter(effect -> !effect.effect().startsWith("service"))
                .toList();
    }

    @Test
    void noMachineIsTouchedAtAnAddressThatLeadsToAnotherNode() throws IOException {
        startWith(swap(swap(inventory(), "os-e1", "os-m3", PORT), "vx-3", "vx-4", PORT));

        Run stop = start(STOP, startValues("ovs-lab-systemd", "os-e1"));
        assertThat(stop.end()).isEqualTo("End_ServerWasKeptOnline");
        assertThat(stop.variable("keptOnline"))
                .containsPattern(ShownFindings.sentence(IdentityCode.NAME_OF_OTHER_NODE, "os-m3" + ANY, "os-m3"))
                .containsPattern("os-m3: " + ShownFindings.sentence(IdentityCode.NAME_OF_OTHER_NODE, ANY, ANY));

        Run leave = start("vxvm-clean-leave", startValues("vx-lab", "vx-3"));
        ShownFindings.of(leave).assertBlocks(IdentityCode.NAME_OF_OTHER_NODE, "vx-4" + ANY, "vx-4");
        assertThat(leave.answer("operator", "Task_ApprovePlan", Map.of("decision", "approve", "comment", "go"))
                        .ok())
                .isFalse();
        assertThat(effectsExceptServices(new LabHosts(lab, "ovs-lab-systemd"))).isEmpty();
        assertThat(effectsExceptServices(new LabHosts(lab, "vx-lab"))).isEmpty();
    }

    @Test
    void noPowerIsCutThroughTheControllerOfAnotherNode() throws IOException {
        LabHosts hosts = new LabHosts(lab);
        startWith(swap(inventory(), "ovs-e1", "ovs-m1", CONTROLLER));

        Run stop = start(STOP, startValues(LabHosts.CLUSTER, "ovs-e1"));
        assertThat(stop.shown("Task_ApprovePlan", "planView").asText()).contains("needs consent");
        ShownFindings.of(stop)
                .assertHas(BmcCode.CANNOT_TELL_OFF, ANY, "ovs-m1")
                .assertHas(BmcCode.CANNOT_TELL_OFF, ANY, "ovs-e1");
        approveThenAbandonAsPowerStaysOn(stop, hosts);
        Run restart = start(RESTART, restartValues());

        assertBlocked(restart, "ovs-e1");
        assertThat(hosts.cutOff()).isEmpty();
        assertThat(hosts.off()).containsExactly("ovs-e1");
    }

    @Test
    void withoutUuidsANodeThatAnswersWhileSaidToBeOffBlocks() throws IOException {
        LabHosts hosts = new LabHosts(lab);
        hosts.nodes().forEach(node -> hosts.fault(node, "bmc-uuid", Map.of()));
        startWith(swap(inventory(), "ovs-e1", "ovs-m1", CONTROLLER));

        approveThenAbandonAsPowerStaysOn(start(STOP, startValues(LabHosts.CLUSTER, "ovs-e1")), hosts);
        Run restart = start(RESTART, restartValues());

        assertBlocked(restart, "");
        assertThat(hosts.cutOff()).isEmpty();
        assertThat(hosts.off()).containsExactly("ovs-e1");
    }

    private static Map<String, Object> restartValues() {
        return Map.of("cluster", LabHosts.CLUSTER, "reason", "the memory is in", "drainLimit", "PT5S");
    }

    private void approveThenAbandonAsPowerStaysOn(Run stop, LabHosts hosts) {
        stop.approve();
        assertThat(stop.shown("Task_ResolveFailure", "failure").asText())
                .contains("ovs-e1", "but its power is still on");
        stop.decide("operator", "Task_ResolveFailure", "abandon");
        assertThat(stop.end()).isNotEmpty();
        assertThat(hosts.off()).containsExactly("ovs-e1");
        // the node may still be going down, so the run keeps the lease until a person has checked
        await().atMost(Duration.ofSeconds(30)).until(() -> new Desk(engine, "admin")
                .post("/runs/" + stop.id() + "/give-back", Map.of("reason", "it is off"))
                .ok());
    }

    /** @param owner the node to which the BMC of ovs-m1 really belongs; empty if that is unknown */
    private static void assertBlocked(Run restart, String owner) {
        ShownFindings.of(restart).assertBlocks(BmcCode.CONTRADICTED, "ovs-m1", "https://127.0.0.1:" + ANY, owner);
        assertThat(restart.answer("operator", "Task_ApprovePlan", Map.of("decision", "approve", "comment", "go"))
                        .ok())
                .isFalse();
        restart.decide("operator", "Task_ApprovePlan", "reject");
        assertThat(restart.end()).isEqualTo("End_RestartWasAbandoned");
    }
}
