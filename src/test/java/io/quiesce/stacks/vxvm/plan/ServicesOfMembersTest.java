package io.quiesce.stacks.vxvm.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.run.finalcheck.Services;
import io.quiesce.run.finalcheck.Services.Instance;
import io.quiesce.run.finalcheck.Snapshot;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServicesOfMembersTest {

    private final Cvm cvm = Cvm.ofFour();

    private Snapshot snapshot() {
        return new ServicesOfMembers(cvm.all(), Map.of()).toSnapshot(new StorageResults("vx", cvm.all(), "assess"));
    }

    private Services services(String kind) {
        return snapshot().services().stream()
                .filter(some -> some.kind().equals(kind))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theWorstStorageResultDecidesTheCheck() {
        cvm.node("vx3").jeopardy = true;

        assertThat(snapshot().checks()).extracting(CheckResult::status).containsExactly(CheckStatus.WARNING);
    }

    @Test
    void oneNodeThatAnswersIsEnoughToKnowTheFailoverGroups() {
        cvm.silent.addAll(List.of("vx1", "vx2", "vx3"));

        assertThat(services("service group").running()).containsExactly(new Instance("app_sg", "vx2.lab"));
        assertThat(services("service group").unread()).isEmpty();
    }
}
