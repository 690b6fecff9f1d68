package io.quiesce.scenario.openvstorage;

import static io.quiesce.openvstorage.steps.state.OpenVStorageFailureReason.EARLIER_NODE_UP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.openvstorage.shutdown.VPoolCode;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.steps.support.LeaveOutCode;
import java.time.Duration;
import java.util.Map;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Runs of diagrams that editors have changed, judged by what happened on the hosts. */
@Tag("matrix")
@Tag("ci")
class EditedRunsIT extends ScenarioIT {

    @Autowired
    RepositoryService repository;

    private String deployment = "";

    private Run approvedRun(Map<String, String> resources) {
        deploy(resources);
        Run run = start(EditedShutdown.ID, SHUTDOWN);
        run.decide("operator", question(run), "approve");
        return run;
    }

    private void deploy(Map<String, String> resources) {
        DeploymentBuilder edited = repository.createDeployment().name("edited");
        resources.forEach(edited::addString);
        deployment = edited.deploy().getId();
    }

    private static String question(Run run) {
        return await().atMost(Duration.ofMinutes(2))
                .until(() -> run.tasks().stream().findFirst().orElse(""), task -> !task.isEmpty());
    }

    @AfterEach
    void takeItBack() {
        repository.deleteDeployment(deployment, true, true);
    }

    @Test
    void harmlessChangesAtOnceShutTheEnvironmentDownAllTheSame() {
        Run run = approvedRun(EditedShutdown.harmlessly());

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(run.ending()).isEqualTo("Environment is off");
        assertThat(hosts.off()).hasSize(5);
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    @Test
    void thePlanTellsWhatAnEditorHasAddedAndWhatAPersonLeavesOut() {
        deploy(EditedShutdown.harmlessly());
        Run run = start(EditedShutdown.ID, Run.with(SHUTDOWN, "leaveOut", "vpool1, ovs-e2"));
        String approval = question(run);

        assertThat(run.shown(approval, "planView").asText())
                .contains(": sync (after: Recheck plan if old; in parallel: branch 2 of 2 from 'Fork_");
        new ShownFindings(run.shown(approval, "planView").asText())
                .assertHas(VPoolCode.LEFT_OUT)
                .assertHas(LeaveOutCode.NODE_UP);
        assertThat(run.answer("operator", approval, Map.of("decision", "approve"))
                        .body()
                        .toString())
                .contains("The plan leaves volumes unflushed.", "needs another person than operator");
        assertThat(run.answer("admin", approval, Map.of("decision", "approve"))
                        .body()
                        .toString())
                .contains("needs somebody of the group 'approver'");
        run.decide("approver", approval, "approve");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(run.ending()).isEqualTo("Environment is off");
        assertThat(hosts.off()).hasSize(4).doesNotContain("ovs-e2");
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    @Test
    void noMasterGoesOffBeforeTheExtrasWhereTheirPhaseWasTakenOut() {
        Run run = approvedRun(EditedShutdown.withoutExtras());

        run.assertThatFailure().hasReason(EARLIER_NODE_UP);
        assertThat(hosts.off()).isEmpty();
        run.decide("operator", "Task_ResolveFailure", "abandon");

        assertThat(run.end()).isEqualTo("End_ShutdownWasAbandoned");
        assertThat(hosts.off()).isEmpty();
    }
}
