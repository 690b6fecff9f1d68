package io.quiesce.web.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.stacks.openvstorage.plan.StoppedGuests;
import io.quiesce.stacks.openvstorage.vms.GuestCopies;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QuestionContextsTest {

    @Test
    void equalChangesShareAPhrase() {
        assertThat(QuestionContexts.phrases(List.of(
                        OpenChange.of("n2", "guest", "web", "the virtual machine web is stopped"),
                        OpenChange.of("n1", "guest", "db", "the virtual machine db is stopped"),
                        OpenChange.of("n1", "application", "shop", "shop is stopped"),
                        OpenChange.of("", "drawn", "noout is set", "noout is set"))))
                .containsExactly(
                        "noout is set",
                        "on n1, shop is stopped",
                        "on n1, n2, the virtual machines db, web are stopped");
    }

    @Test
    void theStateLeavesOutOnlyAWarningThatTheOpenChangesRepeat() {
        CheckResult guests = StoppedGuests.check(
                "ovs",
                List.of(new MachineToStart("n1", "db"), new MachineToStart("n1", "web")),
                new GuestCopies(Map.of(), List.of(), List.of()),
                Map.of(),
                new Remedy("restart", null));
        ClusterState state = new ClusterState("ovs", "r1", Instant.EPOCH, List.of(guests));
        OpenChange db = OpenChange.of("n1", "guest", "db", "the virtual machine db is stopped");
        OpenChange web = OpenChange.of("n1", "guest", "web", "the virtual machine web is stopped");

        assertThat(StateWords.duringRun(state, List.of(db, web))).isEqualTo("ovs is degraded, but still in service.");
        assertThat(StateWords.duringRun(state, List.of(db))).contains(guests.sentence());
    }

    @Test
    void theStateCountsTheProblemsThatItLeavesOut() {
        List<CheckResult> problems = Stream.of("A", "B", "C", "D", "E")
                .map(name -> CheckResult.of(name, "ovs", CheckStatus.WARNING, name + " is slow."))
                .toList();

        assertThat(StateWords.duringRun(new ClusterState("ovs", "r1", Instant.EPOCH, problems)))
                .endsWith("C is slow. There are 2 more problems.");
    }
}
