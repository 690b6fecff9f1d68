package io.quiesce.story.openvstorage;

import static io.quiesce.plan.ClusterState.Service.SERVES_NO_DATA;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.plan.ClusterState;
import io.quiesce.plan.Remedy;
import io.quiesce.story.ScriptedOpenVStorage;
import io.quiesce.story.StatusStory;
import org.junit.jupiter.api.Test;

/** The state of an Open vStorage environment. */
class OpenVStorageStatusStoriesIT extends StatusStory<ScriptedOpenVStorage> {

    OpenVStorageStatusStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    @Test
    void anEnvironmentThatIsOffServesNoDataAndOffersTheRestart() {
        hosts.nodes().forEach(hosts::cutPower);

        ClusterState state = checkNow();

        assertThat(state.service()).isEqualTo(SERVES_NO_DATA);
        assertThat(state.remedy()).contains(new Remedy("open-vstorage-restart", null));
    }
}
