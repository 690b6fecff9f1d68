package io.quiesce.web.live;

import static io.quiesce.support.Runs.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.run.execution.Diagrams;
import io.quiesce.run.execution.WorkSettings;
import io.quiesce.run.step.Hang;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.ToldSteps;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The number of concurrent steps is limited. The page of a waiting run says why it waits. */
@InEngine
@Tag(Part.STORIES)
class WaitingTurnIT {

    private static final String WAITS = "A step is queued";

    @Autowired
    Runs runs;

    @Autowired
    ToldSteps steps;

    @Autowired
    WorkSettings settings;

    @Autowired
    RunReader reader;

    @AfterEach
    void letGo() {
        steps.letAllGo();
    }

    private String sentence(String run) {
        return reader.read(run, 0, null).orElseThrow().answer().sentence();
    }

    @Test
    void aRunWhoseStepFindsNoPlaceSaysSo() {
        Hang hang = steps.hanging(Outcome.done());
        steps.tell("all places", hang);
        String first = runs.start(Diagrams.oneStep(), "all places");
        for (int taken = 1; taken < settings.steps(); taken++) {
            runs.start(Diagrams.oneStep(), "all places");
        }
        hang.awaitBegun(settings.steps());

        String late = runs.start(Diagrams.oneStep(), "all places");

        await().atMost(PATIENCE).untilAsserted(() -> assertThat(sentence(late)).contains(WAITS));
        assertThat(sentence(first)).doesNotContain(WAITS);
        hang.letGo();
        runs.awaitOver(late);
        assertThat(sentence(late)).doesNotContain(WAITS);
    }
}
