package io.quiesce.run.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class NodeMachinesTest {

    private static final NodeMachine OLD = new NodeMachine("m1", "id-1", "storage1");
    private static final NodeMachine NEW = new NodeMachine("m1", "id-9", "storage9");

    private final AtomicLong seconds = new AtomicLong();

    /** Advances by one second each time it is read. */
    private final InstantSource ticking = () -> Instant.ofEpochSecond(seconds.incrementAndGet());

    private final NodeMachines machines = MachinesInMemory.at(ticking.withZone(ZoneOffset.UTC));

    private void agreed(String run, NodeMachine... seen) {
        machines.save(run, "ovs", List.of(seen));
        machines.approve(run);
    }

    @Test
    void aMachineIsKnownOnceAPersonHasAgreed() {
        machines.save("run 1", "ovs", List.of(OLD));

        assertThat(machines.findLastApproved("ovs")).isEmpty();
        assertThat(machines.findApproved("run 1")).isEmpty();

        machines.approve("run 1");

        assertThat(machines.findLastApproved("ovs")).isEqualTo(Map.of("m1", OLD));
        assertThat(machines.findApproved("run 1")).isEqualTo(Map.of("m1", OLD));
        assertThat(machines.findLastApproved("another")).isEmpty();
    }

    @Test
    void theLastConsentCountsForEachNode() {
        NodeMachine other = new NodeMachine("m2", "id-2", "storage2");
        agreed("run 1", OLD, other);
        agreed("run 2", NEW);
        machines.save("run 3", "ovs", List.of(OLD));

        assertThat(machines.findLastApproved("ovs")).isEqualTo(Map.of("m1", NEW, "m2", other));
    }

    @Test
    void aSecondSurveyOfARunChangesNothingUntilAPersonAgreesAgain() {
        NodeMachine silent = new NodeMachine("m2", "id-2", "storage2");
        agreed("run 1", OLD, silent);
        machines.save("run 1", "ovs", List.of(NEW));

        assertThat(machines.findApproved("run 1")).isEqualTo(Map.of("m1", OLD, "m2", silent));
        assertThat(machines.findLastApproved("ovs")).isEqualTo(Map.of("m1", OLD, "m2", silent));

        machines.approve("run 1");

        assertThat(machines.findApproved("run 1")).isEqualTo(Map.of("m1", NEW, "m2", silent));
    }

    @Test
    void aThirdSurveyTakesThePlaceOfTheSecond() {
        agreed("run 1", OLD);
        machines.save("run 1", "ovs", List.of(NEW));
        machines.save("run 1", "ovs", List.of());
        machines.approve("run 1");

        assertThat(machines.findApproved("run 1")).isEqualTo(Map.of("m1", OLD));
    }

    @Test
    void anOverlongNameIsTruncated() {
        agreed("run 1", new NodeMachine("m1", "i".repeat(300), "n".repeat(300)));

        assertThat(machines.findLastApproved("ovs").get("m1").name()).hasSize(255);
    }
}
