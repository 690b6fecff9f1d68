package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.command.FilledLine;
import io.quiesce.lab.standin.PretendedCluster.Answer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputOutput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the Ceph phases work in any state in which an earlier run or attempt left the hosts. */
class CephPhasesTest {

    private static final List<String> MONITORS = List.of("ce-1", "ce-2", "ce-3");
    private static final Map<String, List<String>> HOSTS =
            Map.of("mon", MONITORS, "osd", List.of("ce-1", "ce-2", "ce-3", "ce-4"));

    @TempDir
    static Path directory;

    private final PretendedCluster lab = PretendedCluster.cephLab(directory.resolve("cephPhases"));

    private static FlowNode element(String phase, String id) {
        return Bpmn.readModelFromFile(Path.of("processes", phase + ".bpmn").toFile())
                .getModelElementById(id);
    }

    private static Map<String, String> inputs(ServiceTask task) {
        Map<String, String> inputs = new TreeMap<>();
        task.getExtensionElements().getChildElementsByType(CamundaInputOutput.class).stream()
                .flatMap(each -> each.getCamundaInputParameters().stream())
                .forEach(input -> inputs.put(input.getCamundaName(), input.getTextContent()));
        return inputs;
    }

    /** Sends a phase's commands up to its first wait. Returns the command of that wait, or "" at the end. */
    private String begin(String phase) {
        FlowNode at = element(phase, "Start_Begun");
        while (!(at instanceof EndEvent)) {
            at = at.getOutgoing().iterator().next().getTarget();
            if (at instanceof CallActivity wait) {
                return commandOf(wait);
            }
            if (at instanceof ServiceTask task) {
                Map<String, String> inputs = inputs(task);
                List<String> hosts = HOSTS.get(inputs.get("nodes"));
                for (String host : inputs.get("atOnce").equals("any") ? hosts.subList(0, 1) : hosts) {
                    assertThat(lab.exitCode(host, inputs.get("command")))
                            .as("%s on %s", task.getName(), host)
                            .isZero();
                }
            }
        }
        return "";
    }

    private static String commandOf(CallActivity call) {
        return call.getExtensionElements().getChildElementsByType(CamundaIn.class).stream()
                .filter(in -> "command".equals(in.getCamundaTarget()))
                .findFirst()
                .orElseThrow()
                .getCamundaSourceExpression();
    }

    private Answer about(String host, String phase, String task) {
        String line = inputs((ServiceTask) element(phase, task)).get("command");
        return lab.on("ce-1", FilledLine.of(line).with(Map.of("node", List.of(host))));
    }

    @Test
    void aSecondTryStopsServicesThoughMostMonitorsAreDown() {
        lab.on("ce-1", "systemctl stop 'ceph-mon@*'");
        lab.on("ce-2", "systemctl stop 'ceph-mon@*'");

        assertThat(begin("ceph-stop-services")).isEmpty();

        assertThat(lab.exitCode("ce-3", "systemctl is-active 'ceph-mon@*' 'ceph-osd@*'"))
                .isNotZero();
    }

    @Test
    void monitorsComeBackOnHostsThatStayedOn() {
        begin("ceph-stop-services");

        String agree = begin("ceph-wait-until-whole");

        await().atMost(Duration.ofSeconds(60)).until(() -> lab.exitCode("ce-1", agree) == 0);
    }

    @Test
    void aClientIsSeenUntilItHasGone() {
        String clients = commandOf((CallActivity) element("ceph-stop-clients", "Call_ClientsLeft"));
        assertThat(lab.output("ce-1", clients)).startsWith("10.79.0.15:0 uses rbd_header.");

        lab.on("ce-4", "systemctl stop 'ceph-osd@*'");
        assertThat(lab.output("ce-1", clients)).startsWith("10.79.0.15:0 uses rbd_header.");

        lab.on("ce-c1", "systemctl stop ledger");
        Answer afterwards = lab.on("ce-1", clients);
        assertThat(afterwards.code()).isZero();
        assertThat(afterwards.out()).isEmpty();
    }

    @Test
    void aHostWithoutOsdsGoesAndComesBackWithoutAFlagOfItsOwn() {
        for (String host : List.of("ce-c1", "ce-1")) {
            assertThat(about(host, "ceph-release-host", "Task_KeepDataInPlace").code())
                    .isIn(0, 22);
            assertThat(about(host, "ceph-return-host", "Task_AllowCopying").code())
                    .isIn(0, 22);
        }
        assertThat(lab.effects("ce-1")).containsExactly("host flag set noout ce-1", "host flag unset noout ce-1");
    }
}
