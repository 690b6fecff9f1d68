package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.Story;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.io.IOException;
import java.util.Map;
import org.camunda.bpm.engine.RepositoryService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The plan of a leave lists added steps where they run, and names its point of no return. */
@Tag(Part.STORIES)
class AddedLeaveStepsStoriesIT extends Story<ScriptedVxvm> {

    @Autowired
    RepositoryService repository;

    AddedLeaveStepsStoriesIT() {
        super(ScriptedVxvm::new);
    }

    @AfterEach
    void undeploy() {
        repository
                .createDeploymentQuery()
                .deploymentNameLike("%-edited")
                .list()
                .forEach(deployment -> repository.deleteDeployment(deployment.getId(), true, true));
    }

    @Test
    void addedStepsStandBeforeTheWaitAndBeforeTheIrreversibleLeave() throws IOException {
        String runbook = new EditedRunbook("vxvm-clean-leave")
                .change("Call_HaltApplications", "Call_First", "echo first")
                .change("Call_HandOverMaster", "Call_Second", "echo second")
                .deploy(engine());

        JsonNode plan =
                start(runbook, Map.of("node", "vb-2")).asks("Task_ApprovePlan").shows("planView");

        JsonNode steps = plan.path("steps");
        assertThat(steps.toString())
                .containsSubsequence("echo first", "\"wait\"", "\"check\"", "echo second", "stopnode", "\"check\"");
        assertThat(plan.path("irreversible").asText())
                .startsWith("Step %d (vb-2) cannot be undone: leave the cluster".formatted(steps.size() - 1));
    }
}
