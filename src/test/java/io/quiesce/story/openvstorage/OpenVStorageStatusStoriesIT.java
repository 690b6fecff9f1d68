package io.quiesce.story.openvstorage;

import static io.quiesce.core.facts.ClusterState.Service.SERVES_NO_DATA;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.Remedy;
import io.quiesce.story.StatusStory;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The state of an Open vStorage environment. */
@Tag(Part.STORIES)
class OpenVStorageStatusStoriesIT extends StatusStory<ScriptedOpenVStorage> {

    OpenVStorageStatusStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    @Test
    void anEnvironmentThatIsOffServesNoDataAndOffersTheRestart() {
        hosts.nodes().forEach(hosts::cutPower);

        ClusterState state = checkNow();

        assertThat(state.service()).isEqualTo(SERVES_NO_DATA);
        assertThat(state.remedies()).startsWith(new Remedy("open-vstorage-restart", null));
    }
}
