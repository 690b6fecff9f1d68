package io.quiesce.runbooks.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class OwnPhasesTest {

    private static final String LEAVE = "vxvm-clean-leave";

    private static Runbook leaveAmong(UnaryOperator<String> editOfPhase) {
        ShippedFiles shipped = ShippedFiles.inJar();
        Map<String, String> diagrams = new TreeMap<>(shipped.readDiagrams().texts());
        diagrams.compute("prepare-leave.bpmn", (file, xml) -> editOfPhase.apply(xml));
        return Runbook.among(diagrams, shipped.readForms().texts(), Map.of()).stream()
                .filter(runbook -> runbook.id().equals(LEAVE))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> calls(Runbook leave) {
        return Pattern.compile("calledElement=\"([^\"]+)")
                .matcher(leave.resources().get("processes/" + LEAVE + ".bpmn"))
                .results()
                .map(call -> call.group(1))
                .toList();
    }

    @Test
    void theShippedLeaveShowsItsPhasesItself() {
        assertThat(calls(leaveAmong(xml -> xml.replace("\n", "\r\n"))))
                .contains("halt-applications", "close-volumes", "wait-until-node-may-leave", "leave-cluster")
                .doesNotContain("prepare-leave");
    }

    @Test
    void aUsersOwnPreparationRunsInTheirPlace() {
        Runbook leave = leaveAmong(xml -> xml.replace("Nothing holds the node", "We are ready"));

        assertThat(calls(leave)).containsOnlyOnce("prepare-leave").doesNotContain("halt-applications", "close-volumes");
        assertThat(leave.resources().get("processes/prepare-leave.bpmn")).contains("We are ready");
        assertThat(Shipped.broken(Shipped.submission(leave.resources()))).isEmpty();
    }
}
