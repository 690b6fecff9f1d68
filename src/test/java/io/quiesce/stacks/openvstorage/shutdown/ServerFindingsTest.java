package io.quiesce.stacks.openvstorage.shutdown;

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
import io.quiesce.stacks.openvstorage.arakoon.Quorum;
import io.quiesce.stacks.openvstorage.arakoon.QuorumVerdict;
import io.quiesce.stacks.openvstorage.node.Fixtures.SurveyBuilder;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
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

class ServerFindingsTest {

    private static final QuorumVerdict ALLOWED = new QuorumVerdict.Allowed(Map.of("ovsdb", new Quorum(3, 2)), Set.of());

    private final SurveyBuilder survey = new SurveyBuilder();
    private boolean stopMachines = true;
    private QuorumVerdict quorum = ALLOWED;

    private List<Finding> findings(String server) {
        return ServerFindings.of(survey.build(), at(server), stopMachines, quorum);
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
        assertThat(findings("m1")).contains(informs("m1", ServerCode.QUORUM_KEPT, "m1", "ovsdb 2 of 3"));
    }

    @Test
    void keepsAMasterOnlineWithTheNumbersWhenTheQuorumNeedsIt() {
        quorum = new QuorumVerdict.MustStayOn("Without m1, 1 of 3 would be healthy.");

        assertThat(blocking("m1"))
                .containsExactly(blocks("m1", ServerCode.QUORUM_AT_RISK, "Without m1, 1 of 3 would be healthy."));
    }

    @Test
    void keepsAServerOnlineThatCannotBeLookedAt() {
        survey.readings.put(at("e1"), unreachable());

        assertThat(blocking("e1"))
                .extracting(Finding::subject, Finding::code)
                .contains(tuple("e1", ShutdownCode.NODE_UNREAD.id()));
    }

    @Test
    void asksForConsentWhenAnotherNodeIsSilent() {
        survey.readings.put(at("e2"), unreachable());

        assertThat(blocking("e1")).isEmpty();
        assertThat(findings("e1"))
                .filteredOn(finding -> finding.severity() == FindingSeverity.NEEDS_CONSENT)
                .extracting(Finding::subject)
                .containsExactly("e2");
    }

    @Test
    void keepsABackendNodeOnline() {
        assertThat(blocking("b1")).extracting(Finding::code).contains(ServerCode.BACKEND_NODE.id());
    }

    @Test
    void followsTheNodeAndNotTheInventoryForTheRole() {
        survey.nodes.get("e1").role(OpenVStorage.BACKEND);

        assertThat(blocking("e1")).extracting(Finding::code).contains(ServerCode.BACKEND_NODE.id());
    }

    @Test
    void keepsAServerWithRunningMachinesOnlineOnlyIfNoneMayBeStopped() {
        survey.machines("e1", machine("web01", DomainState.RUNNING), machine("old", DomainState.SHUT_OFF));
        survey.machines("e2", machine("web02", DomainState.RUNNING));
        assertThat(blocking("e1")).isEmpty();

        stopMachines = false;

        assertThat(blocking("e1")).containsExactly(blocks("e1", ServerCode.VMS_RUN, "web01"));
        assertThat(blocking("m1")).isEmpty();
    }

    @Test
    void countsAPausedMachineAsRunning() {
        survey.machines("e1", machine("web01", DomainState.PAUSED));
        stopMachines = false;

        assertThat(blocking("e1")).hasSize(1);
    }

    @Test
    void keepsAServerOnlineWhoseTransactionLogsTheOthersNeed() {
        survey.volumes("m2", withLog("v1", "vp1id-m2", "DEGRADED"));

        assertThat(blocking("m1")).containsExactly(blocks("m1", ServerCode.NO_SECOND_COPY, "vp1/v1"));
        assertThat(blocking("m2")).as("its own volume goes with it").isEmpty();
    }

    @Test
    void namesTheNodeToBringBackIfTheServerMayHaveTheOnlyCopy() {
        survey.readings.put(at("e2"), unreachable());
        survey.readings.put(at("b1"), unreachable());
        survey.off.addAll(List.of(at("e2"), at("b1")));
        survey.volumes.remove(at("e2"));
        survey.volumes(
                "m1",
                volume("vp1", "v1", "", VolumeState.OWNER_DOWN),
                volume("vp1", "v2", "vp1id-e2", VolumeState.NOT_LOCAL));

        assertThat(blocking("m1"))
                .containsExactly(
                        blocks("m1", ServerCode.ONLY_COPY_OWNERS_OFF, "m1", List.of("vp1/v1", "vp1/v2"), "e2"));

        survey.off.clear();
        assertThat(blocking("m1"))
                .containsExactly(
                        blocks("m1", ServerCode.ONLY_COPY_OWNERS_SILENT, "m1", List.of("vp1/v1", "vp1/v2"), "e2"));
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
        survey.volumes.put(at("m1"), read(report));

        assertThat(blocking("m1")).containsExactly(blocks("m1", ServerCode.ONLY_COPY, "m1", "root.raw of db01"));
    }

    @Test
    void asksNothingOfTheVolumesOfOthersThatAreInStep() {
        survey.volumes("m2", withLog("v1", "vp1id-m2", "OK_SYNC"), withLog("v2", "vp1id-m2", "OK_STANDALONE"));

        assertThat(blocking("m1")).isEmpty();
    }

    @Test
    void saysHowManyVolumesNobodyCanUseMeanwhile() {
        survey.volumes("m1", withLog("v1", "vp1id-m1", "OK_SYNC"));

        assertThat(findings("m1")).contains(informs("m1", ServerCode.VOLUMES_STOP, 1));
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
        survey.volumes.put(at("m1"), read(report));

        assertThat(findings("m1")).contains(informs("m1", ServerCode.VOLUMES_MAY_MOVE, 2));
    }

    private static Volume withLog(String id, String owner, String dtl) {
        return volume("vp1", id, owner, VolumeState.PRESENT, dtl);
    }

    @Test
    void membersThatCannotSayWhetherTheyCatchUpNeedConsent() {
        quorum = new QuorumVerdict.Allowed(Map.of("ovsdb", new Quorum(3, 2)), Set.of("m2", "m1"));

        assertThat(findings("m3"))
                .filteredOn(finding -> finding.severity() == FindingSeverity.NEEDS_CONSENT)
                .containsExactly(needsConsent("m3", ServerCode.ARAKOON_TOO_OLD, List.of("m1", "m2")));
    }
}
