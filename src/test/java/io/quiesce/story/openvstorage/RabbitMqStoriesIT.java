package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.story.scripted.ScriptedServices;
import io.quiesce.support.Part;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A restart brings RabbitMQ up on every master, or asks. A forced boot needs two people. */
@Tag(Part.STORIES)
class RabbitMqStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String DECIDE = "Task_DecideRabbitMq";
    private static final String RUNS = "End_RabbitMqRuns";
    private static final String SKIPPED = "End_RabbitMqSkipped";
    private static final String ABANDONED = "End_RestartWasAbandoned";
    private static final String RABBITMQ = ScriptedServices.RABBITMQ;

    RabbitMqStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    /** Without a record of a shutdown, the plan assumes that ovs-m1 went down last. */
    private StoryRun restart() {
        return start("open-vstorage-restart").approve();
    }

    private StoryRun restartWithBrokenBrokers() {
        ScriptedOpenVStorage.MASTERS.forEach(node -> hosts.services.breakDown(node, RABBITMQ));
        return restart();
    }

    private void fixBrokers() {
        ScriptedOpenVStorage.MASTERS.forEach(node -> hosts.services.fix(node, RABBITMQ));
    }

    @Test
    void onlyThoseThatAreDownAreStartedBesideOneThatRuns() {
        List.of("ovs-m3", "ovs-m1").forEach(node -> hosts.services.stop(node, RABBITMQ));

        restart().passes(RUNS);

        assertThat(hosts.changes("service-start"))
                .containsExactlyInAnyOrder("ovs-m1 rabbitmq-server", "ovs-m3 rabbitmq-server");
    }

    @ParameterizedTest
    @CsvSource({"skip, " + SKIPPED, "abandon, " + ABANDONED})
    void noBootIsForcedBesideABrokerThatRuns(String choice, String end) {
        hosts.services.breakDown("ovs-m3", RABBITMQ);
        StoryRun run = restart();

        StoryRun.Question question = run.asks(DECIDE);
        assertThat(question.shows("rabbit").toString())
                .contains("RabbitMQ runs on 2 of 3 masters", "\"tried\":\"twice\"");
        question.refuses("operator", "force_boot", "Cannot force a boot").answer(choice);

        run.passes(end);
        assertThat(hosts.changes("force-boot")).isEmpty();
    }

    @Test
    void allAreStartedAgainWhenAPersonRetries() {
        StoryRun run = restartWithBrokenBrokers();
        StoryRun.Question question = run.asks(DECIDE);
        fixBrokers();

        question.answer("retry");

        run.passes(RUNS);
        assertThat(hosts.changes("service-start"))
                .as("three times on three masters")
                .hasSize(9);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQuestionClosesOnceAllBrokersRunAlsoThatForASecondPerson(boolean second) {
        StoryRun run = restartWithBrokenBrokers();
        StoryRun.Question question = run.asks(DECIDE);
        if (second) {
            question.answer("force_boot");
            run.asks("Task_ConfirmForce");
        }

        fixBrokers();
        ScriptedOpenVStorage.MASTERS.forEach(node -> hosts.services.start(node, RABBITMQ));

        run.passes(RUNS);
        assertThat(run.notes()).anyMatch(note -> note.contains("closed by itself"));
        assertThat(hosts.changes("force-boot")).isEmpty();
    }

    @Test
    void theLastThatWentDownIsLostAndTwoPeopleForceTheNextOne() {
        StoryRun shutdown = start("open-vstorage-shutdown").approve();
        shutdown.endsAt("End_EnvironmentIsOff");
        String last = hosts.changes("shutdown").get(4);
        String next = hosts.changes("shutdown").get(3);
        hosts.services.breakDown(last, RABBITMQ);
        hosts.fault(last, Fault.RABBITMQCTL_HANGS);
        StoryRun run = restart();

        StoryRun.Question question = run.asks(DECIDE);
        assertThat(question.shows("rabbit").toString())
                .contains(
                        last + " went down last",
                        "This would force " + next,
                        last + " does not report whether its broker is running");
        question.answer("force_boot");
        StoryRun.Question confirmation = run.asks("Task_ConfirmForce");
        assertThat(confirmation.shows("force").toString()).contains(next, "are lost");
        confirmation.answerAs("approver", "refuse");
        run.asks(DECIDE);
        assertThat(hosts.changes("force-boot")).isEmpty();
        run.force(DECIDE, "force_boot");

        assertThat(run.asks(DECIDE).shows("rabbit").toString()).contains("RabbitMQ runs on 2 of 3 masters");
        assertThat(hosts.changes("force-boot")).containsExactly(next);
        assertThat(run.notes()).anyMatch(note -> note.startsWith(next + ": RabbitMQ was force-booted"));
    }

    @ParameterizedTest
    @CsvSource({"skip, " + SKIPPED, "abandon, " + ABANDONED})
    void aForcedBootThatRabbitMqRefusesIsAFailureLikeAnyOther(String choice, String end) {
        hosts.fault("ovs-m1", Fault.NO_FORCE_BOOT);
        StoryRun run = restartWithBrokenBrokers();

        for (String answer : List.of("retry", choice)) {
            run.force(DECIDE, "force_boot");
            run.failsAt("Task_ForceBootRabbitMq", "ovs-m1")
                    .because(OpenVStorageFailureReason.BOOT_NOT_FORCED)
                    .answer(answer);
        }

        run.passes(end);
    }
}
