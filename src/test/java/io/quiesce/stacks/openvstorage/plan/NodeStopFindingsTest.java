package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;
import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.machine;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static io.quiesce.stacks.openvstorage.node.Fixtures.volume;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.stacks.openvstorage.node.Fixtures.PreflightBuilder;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.Quorum;
import io.quiesce.stacks.openvstorage.node.QuorumVerdict;
import io.quiesce.stacks.openvstorage.vms.DomainState;
import io.quiesce.stacks.openvstorage.volumes.EdgeClient;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeDependencies;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeStopFindingsTest {

    private static final QuorumVerdict ALLOWED = new QuorumVerdict.Allowed(Map.of("ovsdb", new Quorum(3, 2)), Set.of());

    private final PreflightBuilder preflight = new PreflightBuilder();
    private boolean stopMachines = true;
    private QuorumVerdict quorum = ALLOWED;

    private List<Finding> findings(String server) {
        return NodeStopFindings.find(preflight.build(), at(server), stopMachines, quorum);
    }

    private List<Finding> blocking(String server) {
        return findings(server).stream()
                .filter(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .toList();
    }

    @Test
    void letsAServerGoThatTheOthersCanDoWithout() {
        assertThat(blocking("m1")).isEmpty();
        assertThat(blocking("e1")).isEmpty();
        assertThat(findings("m1")).contains(informs("m1", NodeStopCode.QUORUM_KEPT, "m1", "ovsdb 2 of 3"));
    }

    @Test
    void keepsAMasterOnlineWithTheNumbersWhenTheQuorumNeedsIt() {
        quorum = new QuorumVerdict.MustStayOn("Without m1, 1 of 3 would be healthy.");

        assertThat(blocking("m1"))
                .containsExactly(blocks("m1", NodeStopCode.QUORUM_AT_RISK, "Without m1, 1 of 3 would be healthy."));
    }

    @Test
    void keepsAServerOnlineThatCannotBeLookedAt() {
        preflight.readings.put(at("e1"), unreachable());

        assertThat(blocking("e1"))
                .extracting(Finding::subject, Finding::code)
                .contains(tuple("e1", ShutdownCode.NODE_UNREAD.id()));
    }

    @Test
    void asksForConsentWhenAnotherNodeIsSilent() {
        preflight.readings.put(at("e2"), unreachable());

        assertThat(blocking("e1")).isEmpty();
        assertThat(findings("e1"))
                .filteredOn(finding -> finding.severity() == FindingSeverity.NEEDS_CONSENT)
                .extracting(Finding::subject)
                .containsExactly("e2");
    }

    @Test
    void keepsABackendNodeOnline() {
        assertThat(blocking("b1")).extracting(Finding::code).contains(NodeStopCode.BACKEND_NODE.id());
    }

    @Test
    void followsTheNodeAndNotTheInventoryForTheRole() {
        preflight.nodes.get("e1").role(OpenVStorage.BACKEND);

        assertThat(blocking("e1")).extracting(Finding::code).contains(NodeStopCode.BACKEND_NODE.id());
    }

    @Test
    void keepsAServerWithRunningMachinesOnlineOnlyIfNoneMayBeStopped() {
        preflight.machines("e1", machine("web01", DomainState.RUNNING), machine("old", DomainState.SHUT_OFF));
        preflight.machines("e2", machine("web02", DomainState.RUNNING));
        assertThat(blocking("e1")).isEmpty();

        stopMachines = false;

        assertThat(blocking("e1")).containsExactly(blocks("e1", NodeStopCode.VMS_RUN, "web01"));
        assertThat(blocking("m1")).isEmpty();
    }

    @Test
    void countsAPausedMachineAsRunning() {
        preflight.machines("e1", machine("web01", DomainState.PAUSED));
        stopMachines = false;

        assertThat(blocking("e1")).hasSize(1);
    }

    @Test
    void keepsAServerOnlineWhoseTransactionLogsTheOthersNeed() {
        preflight.volumes("m2", withLog("v1", "vp1id-m2", "DEGRADED"));

        assertThat(blocking("m1")).containsExactly(blocks("m1", NodeStopCode.NO_SECOND_COPY, "vp1/v1"));
        assertThat(blocking("m2")).as("its own volume goes with it").isEmpty();
    }

    @Test
    void namesTheNodeToBringBackIfTheServerMayHaveTheOnlyCopy() {
        preflight.readings.put(at("e2"), unreachable());
        preflight.readings.put(at("b1"), unreachable());
        preflight.off.addAll(List.of(at("e2"), at("b1")));
        preflight.volumes.remove(at("e2"));
        preflight.volumes(
                "m1",
                volume("vp1", "v1", "", VolumeState.OWNER_DOWN),
                volume("vp1", "v2", "vp1id-e2", VolumeState.NOT_LOCAL));

        assertThat(blocking("m1"))
                .containsExactly(
                        blocks("m1", NodeStopCode.ONLY_COPY_OWNERS_OFF, "m1", List.of("vp1/v1", "vp1/v2"), "e2"));

        preflight.off.clear();
        assertThat(blocking("m1"))
                .containsExactly(
                        blocks("m1", NodeStopCode.ONLY_COPY_OWNERS_SILENT, "m1", List.of("vp1/v1", "vp1/v2"), "e2"));
    }

    @Test
    void namesTheVolumesForWhichNobodyAnswersThoughAllNodesDo() {
        List<Volume> volumes = List.of(volume("vp1", "v1", "", VolumeState.UNREACHABLE));
        VolumeReport report = new VolumeReport(
                Set.of("vp1", "vp2"),
                volumes,
                List.of(),
                List.of(),
                Set.of(),
                Map.of(),
                Map.of("vp1/v1", "root.raw of db01"),
                VolumeDependencies.NONE);
        preflight.volumes.put(at("m1"), read(report));

        assertThat(blocking("m1")).containsExactly(blocks("m1", NodeStopCode.ONLY_COPY, "m1", "root.raw of db01"));
    }

    @Test
    void asksNothingOfTheVolumesOfOthersThatAreInStep() {
        preflight.volumes("m2", withLog("v1", "vp1id-m2", "OK_SYNC"), withLog("v2", "vp1id-m2", "OK_STANDALONE"));

        assertThat(blocking("m1")).isEmpty();
    }

    @Test
    void saysHowManyVolumesNobodyCanUseMeanwhile() {
        preflight.volumes("m1", withLog("v1", "vp1id-m1", "OK_SYNC"));

        assertThat(findings("m1")).contains(informs("m1", NodeStopCode.VOLUMES_STOP, 1));
    }

    @Test
    void saysThatAnotherNodeMayTakeOverWhatIsUsedOverTheNetwork() {
        List<Volume> volumes = List.of(withLog("v1", "vp1id-m1", "OK_SYNC"), withLog("v2", "vp1id-m1", "OK_SYNC"));
        List<EdgeClient> clients = List.of(new EdgeClient("vp1", "10.0.0.9", "v1"));
        VolumeReport report = new VolumeReport(
                Set.of("vp1", "vp2"),
                volumes,
                List.of(),
                clients,
                Set.of(),
                Map.of(),
                Map.of(),
                VolumeDependencies.NONE);
        preflight.volumes.put(at("m1"), read(report));

        assertThat(findings("m1")).contains(informs("m1", NodeStopCode.VOLUMES_MAY_MOVE, 2));
    }

    private static Volume withLog(String id, String owner, String dtl) {
        return volume("vp1", id, owner, VolumeState.PRESENT, dtl);
    }

    @Test
    void membersThatCannotSayWhetherTheyCatchUpNeedConsent() {
        quorum = new QuorumVerdict.Allowed(Map.of("ovsdb", new Quorum(3, 2)), Set.of("m2", "m1"));

        assertThat(findings("m3"))
                .filteredOn(finding -> finding.severity() == FindingSeverity.NEEDS_CONSENT)
                .containsExactly(needsConsent("m3", NodeStopCode.ARAKOON_TOO_OLD, List.of("m1", "m2")));
    }
}
