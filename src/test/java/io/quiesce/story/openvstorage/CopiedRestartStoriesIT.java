package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.ReleasedDiagrams;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.io.IOException;
import org.camunda.bpm.engine.RepositoryService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** A user's copies of the Open vStorage restart of release 1.3.0, and of its phase that starts guests, still work. */
@Tag(Part.STORIES)
class CopiedRestartStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String RESTART = "open-vstorage-restart";

    private final ReleasedDiagrams copies = new ReleasedDiagrams();

    @Autowired
    private RepositoryService repository;

    CopiedRestartStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    @AfterEach
    void removeCopies() {
        copies.removeFrom(repository);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{open-vstorage-restart,start-virtual-machines}.*",
                "open-vstorage-restart.*",
                "start-virtual-machines.*"
            })
    void aClusterComesBackAndEachGuestIsStartedOnce(String copied) throws IOException {
        start("open-vstorage-shutdown").approve().endsAt("End_EnvironmentIsOff");
        copies.deploy(engine(), RESTART, "1.3.0", copied);

        StoryRun restart = start(RESTART).approve();

        restart.endsAt("End_EnvironmentIsBack");
        assertThat(hosts.off()).isEmpty();
        assertThat(hosts.changes("vm-start")).containsExactlyInAnyOrder("db01", "web01");
        assertThat(restart.openChanges()).isEmpty();
    }
}
