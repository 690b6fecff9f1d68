package io.quiesce.automation.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Schedule;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.Tolerance;
import io.quiesce.support.StoreFixture;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PowerFailureStoresTest extends StoreFixture {

    private static final PowerFailure FAILURE =
            new PowerFailure("east", "ups", at(-9), at(-8), null, false, false, false, 1);

    private final PowerFailureRuns runs = new PowerFailureRuns(jdbc, clock);

    @Test
    void anApprovalKeepsWhoDidWhatAndWhen() {
        Approvals approvals = new Approvals(jdbc, clockAt(2));
        long no = new Approvals(jdbc, clock)
                .saveRequest(List.of("east", "west"), true, IfNotReady.GO_ON, "storm", at(9), "olga");
        assertThat(new Approvals(jdbc, clockAt(10)).findLapsed()).containsExactly(no);

        assertThat(new Approvals(jdbc, clockAt(1)).approve(no, "bob")).isTrue();
        assertThat(approvals.findOpen()).extracting(Approval::no).containsExactly(no);
        assertThat(approvals.findCovering("west")).extracting(Approval::no).containsExactly(no);
        assertThat(approvals.lockUnlessWithdrawn(no)).isTrue();

        assertThat(approvals.withdraw(no, "eve")).isTrue();
        Approval expected = new Approval(
                no,
                List.of("east", "west"),
                true,
                IfNotReady.GO_ON,
                "storm",
                at(9),
                "olga",
                NOW,
                "bob",
                at(1),
                "eve",
                at(2));
        assertThat(approvals.find(no)).contains(expected);
        assertThat(approvals.findPast()).containsExactly(expected);
    }

    @Test
    void anOutlookIsMissingUntilItsCheckEnds() {
        OutlookRows rows = new OutlookRows(jdbc, clock);
        assertThat(rows.claim("east", 6, Optional.empty())).isTrue();
        assertThat(rows.claim("east", 7, rows.find("east"))).isTrue();
        rows.saveRun("east", "run");
        assertThat(rows.findAll()).containsExactly(new OutlookRows.Row("east", 7, "run", NOW, null));
        assertThat(rows.findApproval("run")).contains(7L);

        Outlook outlook = new Outlook(at(1), List.of());
        rows.save("east", outlook);
        rows.outdate("east");
        assertThat(rows.find("east")).contains(new OutlookRows.Row("east", 7, "run", Instant.EPOCH, outlook));
        assertThat(rows.remove("east")).isTrue();
    }

    @Test
    void aFailureKeepsEachOfItsTimes() {
        PowerFailureRows rows = new PowerFailureRows(jdbc, clock);
        rows.report("east", "ups");
        rows.lock("east");
        rows.renew("east");
        new PowerFailureRows(jdbc, clockAt(1)).report("east", "ups");
        rows.markInDoubt(rows.find("east").orElseThrow());

        new PowerFailureRows(jdbc, clockAt(3)).markPowerBack("east", "olga", true);

        assertThat(rows.findUnsettled())
                .containsExactly(new PowerFailure("east", "olga", NOW, at(1), at(3), true, true, false, 5));
    }

    @Test
    void aShutdownHasItsFailureAndItsQuestions() {
        createEngineTables();
        openTask();
        insert("run", "id", "run");
        insert("power_failure", "cluster, settled", "east", false);
        runs.link("run", FAILURE, true, 2);

        var link = new PowerFailureRuns.Link("run", "east", true, at(-8), 2);
        var task = new PowerFailureRuns.OpenTask("task", "Task_Ask", "Ask", "run", true, false);
        assertThat(runs.findLink("run")).contains(link);
        assertThat(runs.findShutdowns(FAILURE)).containsExactly(link);
        assertThat(runs.findOpenTasks("run")).containsExactly(task);

        runs.markNotified("run", task);
        assertThat(runs.pendingTasks()).isEmpty();
        runs.clearNotified("run");
        assertThat(runs.pendingTasks()).containsExactly("task");
    }

    @Test
    void aYieldingRunHasItsBootRequests() {
        insert("lease", "root_id", "run");
        insert("command", "root_id, line, sent_at", "run", "power on", at(3));
        runs.addYielding("run", FAILURE);

        assertThat(runs.yields("run")).isTrue();
        assertThat(runs.findYielding()).containsExactly(new PowerFailureRuns.Yielding("run", "east", "ups", NOW));
        assertThat(runs.findBootRequests(FAILURE)).isEqualTo(Map.of(new Target("cluster", "node"), at(3)));
    }

    @Test
    void anApprovalKeepsWhatEachClusterToleratedWhenItWasGiven() {
        Approvals approvals = new Approvals(jdbc, clockAt(2));
        long no = approvals.saveRequest(List.of("east"), true, IfNotReady.ASK, "storm", at(9), "olga");
        Tolerance tolerance = new Tolerance(Set.of("A", "B"), Set.of("C"));

        approvals.saveTolerated(
                no,
                new Cluster(
                        "east",
                        Stack.called("ceph"),
                        List.of(),
                        List.of(),
                        List.of(),
                        Map.of(),
                        Schedule.NONE,
                        Optional.empty(),
                        Map.of(),
                        tolerance));

        assertThat(approvals.findTolerated(no, "east")).containsExactlyInAnyOrder("A", "B");
        assertThat(approvals.findTolerated(no, "west")).isEmpty();
        assertThat(approvals.findTolerated(no + 1, "east")).isEmpty();
    }
}
