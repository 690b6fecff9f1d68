package io.quiesce.stacks.openvstorage.steps.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.health.ProblemSeverity;
import io.quiesce.stacks.openvstorage.health.ProblemSubject;
import io.quiesce.stacks.openvstorage.node.QueueSample;
import io.quiesce.stacks.openvstorage.node.Repair;
import io.quiesce.stacks.openvstorage.node.Repair.Verb;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HealthRecordTest {

    private static final Instant EARLY = Instant.parse("2026-03-14T03:00:00Z");
    private static final Instant LATE = Instant.parse("2026-03-14T04:00:00Z");
    private static final Repair NGINX = new Repair(new Target("ovs", "m1"), Verb.START, "nginx");

    @Test
    void beginsOnce() {
        assertThat(HealthRecord.EMPTY.begunAt(EARLY).begunAt(LATE).since()).contains(EARLY);
    }

    @Test
    void countsHowOftenEachRepairWasTried() {
        HealthRecord record = HealthRecord.EMPTY.withTried(List.of(NGINX)).withTried(List.of(NGINX));

        assertThat(record.tries()).isEqualTo(Map.of(NGINX, 2));
    }

    @Test
    void aRetryForgetsRepairsButNotProbeFiles() {
        HealthRecord record = HealthRecord.EMPTY
                .begunAt(EARLY)
                .withTried(List.of(NGINX))
                .withProbed(List.of("m1/vp1"))
                .resetAt(LATE);

        assertThat(record.tries()).isEmpty();
        assertThat(record.since()).contains(LATE);
        assertThat(record.probed()).containsExactly("m1/vp1");
    }

    @Test
    void remembersProbeFilesUntilTheirPlaceIsKnownToBeClean() {
        HealthRecord hung = HealthRecord.EMPTY
                .withMoreProbed(List.of("m1/vp1", "m2/vp1"))
                .afterProbes(List.of("m1/vp1", "m2/vp1"), List.of("m1/vp1"));
        assertThat(hung.probed()).containsExactly("m1/vp1");

        HealthRecord elsewhere = hung.withMoreProbed(List.of("m2/vp1")).afterProbes(List.of("m2/vp1"), List.of());
        assertThat(elsewhere.probed()).containsExactly("m1/vp1");

        HealthRecord again = elsewhere.withMoreProbed(List.of("m1/vp1")).afterProbes(List.of("m1/vp1"), List.of());
        assertThat(again.probed()).isEmpty();
    }

    @Test
    void readsTheJsonOfAnEarlierRelease() {
        HealthRecord record = Json.read("the record", """
                {"since": null, "queues": null, "tried": [], "probed": [], "problems": [{"severity": "FAULT", "where": "ovs",
                 "subject": "Arakoon ovsdb", "state": "without a master: ", "expected": "led by a master", "mayPass": true,
                 "repairs": []}]}""", HealthRecord.class);

        assertThat(record.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.subject()).isEqualTo(ProblemSubject.of("Arakoon ovsdb"));
            assertThat(problem.services()).containsExactly("ovs-arakoon-ovsdb");
        });
    }

    private static Optional<QueueSample> messages(long count) {
        return Optional.of(new QueueSample(Map.of("ovs_generic", count), Set.of()));
    }

    @Test
    void keepsTheLookFromWhichOnAQueueOnlyGrows() {
        HealthRecord first = HealthRecord.EMPTY.withQueues(messages(3), EARLY);
        HealthRecord growing =
                first.withQueues(messages(5), EARLY.plusSeconds(30)).withQueues(messages(9), EARLY.plusSeconds(60));

        assertThat(growing.queues()).isEqualTo(messages(3));
        assertThat(growing.queuesAt()).contains(EARLY);
        assertThat(growing.withQueues(messages(2), EARLY.plusSeconds(90)).queuesAt())
                .contains(EARLY.plusSeconds(90));
    }

    @Test
    void survivesJson() {
        HealthRecord record = HealthRecord.EMPTY
                .begunAt(EARLY)
                .withQueues(Optional.of(new QueueSample(Map.of("ovs_generic", 3L), Set.of("odd"))), EARLY)
                .withProblems(List.of(new Problem(
                        ProblemSeverity.FAULT,
                        "m1",
                        ProblemSubject.of("nginx"),
                        "stopped",
                        "running",
                        true,
                        List.of(NGINX))))
                .withTried(List.of(NGINX))
                .withProbed(List.of("m1/vp1"));

        assertThat(Json.read("the record", Json.write(record), HealthRecord.class))
                .isEqualTo(record);
    }
}
