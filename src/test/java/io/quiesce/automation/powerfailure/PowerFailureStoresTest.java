package io.quiesce.automation.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Target;
import io.quiesce.support.StoreFixture;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PowerFailureStoresTest extends StoreFixture {

    private static final PowerFailure FAILURE =
            new PowerFailure("east", "ups", at(-9), at(-8), null, null, false, false, 1);

    private final PowerFailureRuns runs = new PowerFailureRuns(jdbc, clock);

    @Test
    void anApprovalKeepsWhoDidWhatAndWhen() {
        Approvals approvals = new Approvals(jdbc, clockAt(2));
        long no =
                new Approvals(jdbc, clock).ask(List.of("east", "west"), true, IfNotReady.GO_ON, "storm", at(9), "olga");
        assertThat(new Approvals(jdbc, clockAt(10)).lapsed()).containsExactly(no);

        assertThat(new Approvals(jdbc, clockAt(1)).approve(no, "bob")).isTrue();
        assertThat(approvals.open()).extracting(Approval::no).containsExactly(no);
        assertThat(approvals.of("west")).extracting(Approval::no).containsExactly(no);
        assertThat(approvals.stillCounts(no)).isTrue();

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
        assertThat(approvals.past()).containsExactly(expected);
    }

    @Test
    void anOutlookIsMissingUntilItsCheckEnds() {
        OutlookRows rows = new OutlookRows(jdbc, clock);
        assertThat(rows.claim("east", 6, Optional.empty())).isTrue();
        assertThat(rows.claim("east", 7, rows.of("east"))).isTrue();
        rows.started("east", "run");
        assertThat(rows.all()).containsExactly(new OutlookRows.Row("east", 7, "run", NOW, null));
        assertThat(rows.approvalOf("run")).contains(7L);

        Outlook outlook = new Outlook(at(1), List.of());
        rows.keep("east", outlook);
        rows.outdate("east");
        assertThat(rows.of("east")).contains(new OutlookRows.Row("east", 7, "run", Instant.EPOCH, outlook));
        assertThat(rows.remove("east")).isTrue();
    }

    @Test
    void aFailureKeepsEachOfItsTimes() {
        PowerFailureRows rows = new PowerFailureRows(jdbc, clock);
        rows.report("east", "ups");
        rows.lock("east");
        rows.renew("east");
        new PowerFailureRows(jdbc, clockAt(1)).report("east", "ups");
        rows.doubt(rows.of("east").orElseThrow());
        new PowerFailureRows(jdbc, clockAt(2)).refused("east");
        new PowerFailureRows(jdbc, clockAt(3)).back("east", "olga");

        assertThat(rows.unsettled())
                .containsExactly(new PowerFailure("east", "olga", NOW, at(1), at(2), at(3), true, false, 5));
    }

    @Test
    void aShutdownHasItsFailureAndItsQuestions() {
        createEngineTables();
        openTask();
        insert("run", "id", "run");
        insert("power_failure", "cluster, settled", "east", false);
        runs.join("run", FAILURE, true, 2);

        var link = new PowerFailureRuns.Link("run", "east", true, at(-8), 2);
        var task = new PowerFailureRuns.OpenTask("task", "Task_Ask", "Ask", "run", true, false);
        assertThat(runs.of("run")).contains(link);
        assertThat(runs.of(FAILURE)).containsExactly(link);
        assertThat(runs.tasksOf("run")).containsExactly(task);

        runs.told("run", task);
        assertThat(runs.pendingTasks()).isEmpty();
        runs.tellAgain("run");
        assertThat(runs.pendingTasks()).containsExactly("task");
    }

    @Test
    void aYieldingRunHasItsBootRequests() {
        insert("lease", "root_id", "run");
        insert("command", "root_id, line, sent_at", "run", "power on", at(3));
        runs.addYielding("run", FAILURE);

        assertThat(runs.yields("run")).isTrue();
        assertThat(runs.yielding()).containsExactly(new PowerFailureRuns.Yielding("run", "east", "ups", NOW));
        assertThat(runs.bootRequests(FAILURE)).isEqualTo(Map.of(new Target("cluster", "node"), at(3)));
    }
}
