package io.quiesce.stacks.vxvm.steps.leave;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.record.results.ResultRow;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LeaveTableTest {

    private final Cvm cvm = Cvm.ofFour();
    private final LeavePlan plan = cvm.plan();

    private LeaveTable table() {
        return new LeaveTable(plan, cvm.look("vx2"), cvm.others(), Instant.EPOCH);
    }

    @Test
    void eachRemainingMemberHasItsOwnVerdict() {
        cvm.node("vx2").isOut(Membership.USER_INITIATED_STOP);
        cvm.forget(cvm.node("vx1"), "vx2");
        cvm.silent.add("vx4");

        assertThat(table().verified(true).rows())
                .filteredOn(row -> row.cell("check").equals("Membership"))
                .extracting(ResultRow::node, ResultRow::ok)
                .containsExactlyInAnyOrder(
                        tuple("vx2", true), tuple("vx1", true), tuple("vx3", false), tuple("vx4", false));
    }

    @Test
    void onlyTheDiskGroupAndMemberWhoseCounterHasGrownFail() {
        cvm.left("vx2");
        LeaveTable table = table();

        table.addCounters(
                Map.of("vx1", Map.of("dg1", 9L, "dg2", 9L), "vx3", Map.of("dg1", 0L, "dg2", 0L)),
                Map.of("vx1", Map.of("dg1", 9L, "dg2", 9L), "vx3", Map.of("dg1", 0L, "dg2", 5L)));

        assertThat(table.verified(true).rows())
                .filteredOn(row -> !row.ok())
                .extracting(ResultRow::key)
                .containsExactly("vx3/Recovered blocks in dg2");
    }
}
