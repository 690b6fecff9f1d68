package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.ShownFindings;
import io.quiesce.scenario.openvstorage.EditedShutdown;
import io.quiesce.stacks.openvstorage.plan.VPoolCode;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.steps.support.LeaveOutCode;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.util.Map;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Runs of diagrams that editors have changed, judged by what happened on the hosts. */
@Tag(Part.STORIES)
class EditedShutdownStoriesIT extends Story<ScriptedOpenVStorage> {

    @Autowired
    RepositoryService repository;

    private String deployment = "";

    EditedShutdownStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    private StoryRun start(Map<String, String> resources, Map<String, Object> values) {
        hosts.on("sync", (node, line) -> hosts.changed("sync", node));
        hosts.on("df -P /", (node, line) -> ScriptedCluster.prints("/dev/sda1 41153760 6201344 34952416 16% /"));
        DeploymentBuilder edited = repository.createDeployment().name("edited");
        resources.forEach(edited::addString);
        deployment = edited.deploy().getId();
        return start(EditedShutdown.ID, values);
    }

    /** An edit may have changed the id of the approval. */
    private static StoryRun.Question approval(StoryRun run) {
        run.until("a question", () -> !run.questions().isEmpty());
        return run.asks(run.questions().get(0));
    }

    @AfterEach
    void undeploy() {
        repository.deleteDeployment(deployment, true, true);
    }

    @Test
    void harmlessChangesAtOnceShutTheEnvironmentDownAllTheSame() {
        StoryRun run = start(EditedShutdown.harmlessly(), Map.of());

        approval(run).answer("approve");

        run.endsAt("End_EnvironmentIsOff");
        assertThat(run.ending()).isEqualTo("Environment is off");
        assertThat(hosts.off()).hasSize(5);
        assertThat(hosts.changes("sync")).isNotEmpty();
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    @Test
    void thePlanTellsWhatAnEditorHasAddedAndWhatAPersonLeavesOut() {
        StoryRun run = start(EditedShutdown.harmlessly(), Map.of("leaveOut", "vpool1, ovs-e2"));

        StoryRun.Question approval = approval(run);
        String plan = approval.shows("planView").toString();
        assertThat(plan).contains(": sync (in parallel: branch 2 of 2 from 'Fork_");
        new ShownFindings(plan).assertHas(VPoolCode.LEFT_OUT).assertHas(LeaveOutCode.NODE_UP);
        approval.refuses(
                        "operator",
                        "approve",
                        "The plan leaves volumes unflushed.",
                        "needs someone other than operator")
                .refuses("admin", "approve", "needs a member of the group 'approver'")
                .answerAs("approver", "approve");

        run.endsAt("End_EnvironmentIsOff");
        assertThat(run.ending()).isEqualTo("Environment is off");
        assertThat(hosts.off()).hasSize(4).doesNotContain("ovs-e2");
        assertThat(hosts.changes("snapshot")).isEmpty();
    }

    @Test
    void noMasterGoesOffBeforeTheExtrasWhereTheirPhaseWasTakenOut() {
        StoryRun run = start(EditedShutdown.withoutExtras(), Map.of()).approve();

        run.failsAt("Task_PowerOffNodes")
                .because(OpenVStorageFailureReason.EARLIER_NODE_UP)
                .answer("abandon");

        run.endsAt("End_ShutdownWasAbandoned");
        assertThat(hosts.off()).isEmpty();
    }
}
