package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.engine.runtime.Job;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/**
 * A shutdown is aborted after each of its changes. Its page then agrees with the lab, and its button brings the cluster
 * back. The checks and waits between two changes leave the hosts as they are.
 */
@TestPropertySource(
        properties = {
            "spring.datasource.url=jdbc:h2:mem:aborted-ceph;DB_CLOSE_DELAY=-1",
            "quiesce.lab-directory=${labDirectory:target/lab-it}-aborted-ceph",
            "quiesce.status.after-runs=true"
        })
// no other class uses this application, which would go on polling
@DirtiesContext
@Tag(Part.LAB)
class AbortedCephShutdownIT extends CephScenarioIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String LAST_STEP = "Task_WaitUntilHostsAreOff";
    private static final Set<String> HELD_STEPS =
            Set.of("Task_ActByCommand", "Task_HaltApplications", "Task_ShutDownHosts", LAST_STEP);

    @Autowired
    ManagementService jobs;

    @Autowired
    RepositoryService repository;

    /** @param lastEffect of the last change that was made, which proves that the rows follow the diagram */
    @ParameterizedTest(name = "after {1}")
    @CsvSource({
        "1, the record, ''",
        "2, the applications, image closed vms/ledger",
        "3, CephFS, file system down share",
        "4, noout, flag set noout",
        "5, the OSDs, service stopped ceph-osd@",
        "6, MDS and managers, service stopped ceph-m",
        "7, the monitors, service stopped ceph-mon@",
        "8, the hosts, node off"
    })
    void thePageAgreesWithTheLabAndItsButtonBringsTheClusterBack(int changes, String change, String lastEffect) {
        hosts.fault("ce-4", "cephfs", Map.of());
        awaitOutput("ce-1", "ceph mds stat", "up:active");
        holdChanges();
        Run shutdown = approved("ceph-shutdown", WHOLE);
        for (int made = 0; made < changes; made++) {
            jobs.executeJob(heldStep().getId());
        }
        heldStep();
        await().atMost(PATIENCE)
                .until(() ->
                        hosts.off().size() == happened("shutdown requested").size());
        assertThat(lastEffect()).startsWith(lastEffect);

        assertThat(shutdown.abort("operator", "called off after " + change).status())
                .isEqualTo(202);
        assertEnd(shutdown, "End_ShutdownAborted");

        JsonNode page = assertHeadlineAgreesWithLab(shutdown);
        if (hosts.effects().isEmpty()) {
            assertThat(page.at("/cluster/button").isNull())
                    .as(page.path("cluster").toString())
                    .isTrue();
            return;
        }
        Run remedy = press(page.at("/cluster/button"));
        remedy.approve();
        assertEnd(remedy, "End_ClusterIsBack");
        assertWhole();
        assertThat(byHand("ce-1", "ceph mds stat")).contains("up:active");
        assertHeadlineAgreesWithLab(remedy);
    }

    /** Suspends the jobs of the shutdown's changes. The restart has phases of its own, and runs freely. */
    private void holdChanges() {
        String deployment = repository
                .createProcessDefinitionQuery()
                .processDefinitionKey("ceph-shutdown")
                .latestVersion()
                .singleResult()
                .getDeploymentId();
        for (ProcessDefinition phase : repository
                .createProcessDefinitionQuery()
                .deploymentId(deployment)
                .list()) {
            jobs.createJobDefinitionQuery().processDefinitionId(phase.getId()).list().stream()
                    .filter(step -> HELD_STEPS.contains(step.getActivityId()))
                    .forEach(step -> jobs.suspendJobDefinitionById(step.getId()));
        }
    }

    private Job heldStep() {
        return await().atMost(PATIENCE)
                .until(() -> jobs.createJobQuery().suspended().singleResult(), job -> job != null);
    }

    private String lastEffect() {
        return hosts.effects().stream()
                .map(each -> each.effect() + " " + each.object())
                .reduce("", (before, last) -> last);
    }

    private JsonNode assertHeadlineAgreesWithLab(Run run) {
        JsonNode page = await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> page(run), shown -> !shown.at("/cluster/checking").asBoolean());
        assertThat(page.at("/answer/headline").asText())
                .as(page.path("cluster").toString())
                .startsWith("ceph-lab " + verdictOfLab());
        return page;
    }

    private String verdictOfLab() {
        List<String> stopped = hosts.services().stream()
                .filter(service -> !service.endsWith(" running"))
                .toList();
        if (stopped.stream().filter(service -> service.startsWith("ceph-osd@")).count() == 5) {
            return "is down";
        }
        boolean isAsBefore = stopped.isEmpty()
                && happened("flag set").equals(happened("flag unset"))
                && happened("file system down").equals(happened("file system up"));
        return isAsBefore ? "is healthy" : "is degraded";
    }
}
