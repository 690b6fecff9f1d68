package io.quiesce.run.finalcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.run.finalcheck.Services.Instance;
import io.quiesce.run.finalcheck.Services.Placement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SnapshotTest {

    private static Snapshot running(Placement placement, Instance... instances) {
        return new Snapshot(List.of(new Services("thing", placement, "", List.of(instances), Map.of())), List.of());
    }

    private static CheckResult check(String name, String node, CheckStatus status) {
        return CheckResult.of(name, node, status, "Checked.");
    }

    @Test
    void aLaterSnapshotAddsANewServiceButNotOneThatHasMoved() {
        Snapshot first = running(Placement.MOVABLE, new Instance("web", "a"));
        Snapshot later = running(Placement.MOVABLE, new Instance("web", "b"), new Instance("db", "b"));

        assertThat(first.plus(later).services().get(0).running())
                .containsExactly(new Instance("web", "a"), new Instance("db", "b"));
    }

    @Test
    void aLaterSnapshotAddsAFixedServiceOnAnotherNode() {
        Snapshot first = running(Placement.FIXED, new Instance("/data", "a"));
        Snapshot later = running(Placement.FIXED, new Instance("/data", "a"), new Instance("/data", "b"));

        assertThat(first.plus(later).services().get(0).running())
                .containsExactly(new Instance("/data", "a"), new Instance("/data", "b"));
    }

    @Test
    void aResultIsMatchedByBothItsCheckAndItsNode() {
        CheckResult disksOfB = check("Disks", "b", CheckStatus.OK);
        Snapshot before = new Snapshot(
                List.of(),
                List.of(check("Disks", "a", CheckStatus.WARNING), check("Clock", "b", CheckStatus.WARNING), disksOfB));

        assertThat(before.find(check("Disks", "b", CheckStatus.WARNING))).contains(disksOfB);
    }
}
