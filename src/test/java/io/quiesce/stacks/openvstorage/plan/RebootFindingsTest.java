package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.needsConsent;
import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.machine;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.stacks.openvstorage.node.Fixtures.PreflightBuilder;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.Quorum;
import io.quiesce.stacks.openvstorage.node.QuorumVerdict;
import io.quiesce.stacks.openvstorage.node.RabbitState;
import io.quiesce.stacks.openvstorage.vms.DomainState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RebootFindingsTest {

    private static final QuorumVerdict ALLOWED = new QuorumVerdict.Allowed(Map.of("ovsdb", new Quorum(3, 2)), Set.of());

    private final PreflightBuilder preflight = new PreflightBuilder();

    private RebootFindings rules(String node) {
        return new RebootFindings(preflight.build(), at(node));
    }

    private List<Finding> all(String node) {
        return rules(node).all(new RebootPlan(List.of()), ALLOWED);
    }

    private List<Finding> blocking(String node) {
        return all(node).stream()
                .filter(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .toList();
    }

    @Test
    void aNodeWithDisksNeedsConsentWhateverItsRole() {
        preflight.disks.put(at("m1"), Map.of("asd1", MountStatus.MOUNTED));
        preflight.disks.put(at("b1"), Map.of("asd2", MountStatus.MOUNTED));

        assertThat(all("m1")).contains(needsConsent("m1", RebootCode.HOLDS_DISKS));
        assertThat(all("b1"))
                .contains(needsConsent("b1", RebootCode.HOLDS_DISKS))
                .doesNotContain(blocks("b1", NodeStopCode.BACKEND_NODE));
        assertThat(blocking("b1")).isEmpty();
        assertThat(all("m2")).extracting(Finding::code).doesNotContain(RebootCode.HOLDS_DISKS.id());
    }

    @Test
    void theLastNodeWithMountedDisksIsNeeded() {
        preflight.disks.put(at("b1"), Map.of("asd1", MountStatus.MOUNTED));
        preflight.disks.put(at("b2"), Map.of("asd2", MountStatus.NOT_MOUNTED));

        assertThat(blocking("b1")).containsExactly(blocks("b1", RebootCode.LAST_BACKEND));
    }

    @Test
    void aBackendNodeIsNeededWhileAnotherIsSilent() {
        preflight.disks.put(at("m1"), Map.of("asd1", MountStatus.MOUNTED));
        preflight.readings.put(at("b2"), unreachable());

        assertThat(blocking("b1")).containsExactly(blocks("b1", RebootCode.BACKEND_MISSING, List.of("b2")));
        assertThat(blocking("e1")).isEmpty();
    }

    @Test
    void theLastBrokerThatAnswersIsNeeded() {
        preflight.rabbit.put(at("m2"), unreachable());
        assertThat(blocking("m1")).isEmpty();

        preflight.rabbit.put(at("m3"), unreachable());
        assertThat(blocking("m1")).containsExactly(blocks("m1", RebootCode.LAST_BROKER));
        assertThat(blocking("m2")).isEmpty();
    }

    @Test
    void aFaultNeedsConsentOnlyOnAnotherNode() {
        preflight.nodes.get("e1").service("ovs-workers", "stop/waiting");
        Finding fault = needsConsent("e1", RebootCode.OLD_FAULT, "ovs-workers");

        assertThat(all("m1")).contains(fault);
        assertThat(all("e1")).doesNotContain(fault);
    }

    @Test
    void onlyAGuestThatExistsAndIsOffWasLeftOff() {
        preflight.machines(
                "e1",
                machine("off", DomainState.SHUT_OFF),
                machine("never-stopped", DomainState.SHUT_OFF),
                machine("running", DomainState.RUNNING));

        assertThat(rules("e1").stillOff(List.of("off", "running", "deleted"))).containsExactly("off");
    }

    @Test
    void aStoppedBrokerReplacesNoOther() {
        preflight.rabbit.replaceAll((node, state) -> read(new RabbitState.BrokerStopped("stop_app")));

        assertThat(blocking("m1")).containsExactly(blocks("m1", RebootCode.LAST_BROKER));
        assertThat(blocking("e1")).isEmpty();
    }
}
