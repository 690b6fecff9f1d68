package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.Story;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.io.IOException;
import org.camunda.bpm.engine.RepositoryService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A plan lists the steps that an editor has added where they run. */
@Tag(Part.STORIES)
class AddedStepsStoriesIT extends Story<ScriptedOpenVStorage> {

    @Autowired
    RepositoryService repository;

    AddedStepsStoriesIT() {
        super(ScriptedOpenVStorage::new);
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
    void inAShutdown() throws IOException {
        JsonNode plan = plan(new EditedRunbook("open-vstorage-shutdown")
                .change("Call_StopVirtualMachines", "Call_First", "echo first")
                .change("Call_PowerOffExtras", "Call_Second", "echo second"));

        assertThat(plan.path("steps")
                        .valueStream()
                        .map(AddedStepsStoriesIT::brief)
                        .distinct())
                .containsExactly(
                        "1 stop",
                        "2 Call_First:",
                        "3 flush",
                        "4 power",
                        "5 Call_Second:",
                        "6 power",
                        "7 power",
                        "8 power");
        assertThat(plan.path("stallLimit").asText()).isEqualTo("10 min");
        assertThat(plan.has("irreversible")).isFalse();
    }

    @Test
    void inARestart() throws IOException {
        start("open-vstorage-shutdown").approve().endsAt("End_EnvironmentIsOff");

        JsonNode plan = plan(new EditedRunbook("open-vstorage-restart")
                .change("Call_PowerOnMasters", "Call_First", "echo first")
                .change("Call_PowerOnExtras", "Call_Second", "echo second")
                .change("Task_WaitForBackend", "Call_Third", "echo third"));

        assertThat(plan.path("steps").toString())
                .containsSubsequence("Arakoon", "echo first", "RabbitMQ", "ovs-e1", "echo second", "vPools", "virsh")
                .containsSubsequence("echo second", "wait for the backend", "echo third", "vPools");
    }

    private JsonNode plan(EditedRunbook runbook) throws IOException {
        return start(runbook.deploy(engine())).asks("Task_ApprovePlan").shows("planView");
    }

    private static String brief(JsonNode step) {
        return step.path("order") + " " + step.path("what").asText().split("[ ,]", 2)[0];
    }
}
