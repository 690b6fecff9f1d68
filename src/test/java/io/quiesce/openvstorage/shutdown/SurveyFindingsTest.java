package io.quiesce.openvstorage.shutdown;

import static io.quiesce.openvstorage.node.Fixtures.at;
import static io.quiesce.openvstorage.node.Fixtures.fault;
import static io.quiesce.openvstorage.node.Fixtures.machine;
import static io.quiesce.openvstorage.node.Fixtures.read;
import static io.quiesce.openvstorage.node.Fixtures.unreachable;
import static io.quiesce.openvstorage.node.Fixtures.volume;
import static io.quiesce.plan.Finding.needsConsent;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.openvstorage.node.Fixtures;
import io.quiesce.openvstorage.node.Fixtures.SurveyBuilder;
import io.quiesce.openvstorage.node.MountStatus;
import io.quiesce.openvstorage.node.OpenVStorage;
import io.quiesce.openvstorage.node.ReleaseEra;
import io.quiesce.openvstorage.node.ServiceUnit;
import io.quiesce.openvstorage.rabbitmq.RabbitState;
import io.quiesce.openvstorage.vms.DomainState;
import io.quiesce.openvstorage.vms.MachineListing;
import io.quiesce.openvstorage.vms.VirtualMachine;
import io.quiesce.openvstorage.volumes.EdgeClient;
import io.quiesce.openvstorage.volumes.Volume;
import io.quiesce.openvstorage.volumes.VolumeReport;
import io.quiesce.openvstorage.volumes.VolumeState;
import io.quiesce.plan.Finding;
import io.quiesce.plan.FindingSeverity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SurveyFindingsTest {

    private final SurveyBuilder survey = new SurveyBuilder();

    private List<Finding> findings() {
        return SurveyFindings.of(survey.build());
    }

    private void says(FindingSeverity severity, String subject, String... parts) {
        assertThat(findings()).singleElement().satisfies(f -> {
            assertThat(f.severity()).isEqualTo(severity);
            assertThat(f.subject()).isEqualTo(subject);
            assertThat(f.text()).contains(parts);
        });
    }

    @Test
    void aHealthyClusterGivesNone() {
        assertThat(findings()).isEmpty();
    }

    @Test
    void aNodeThatDoesNotAnswerBlocks() {
        survey.readings.put(at("e1"), unreachable());

        says(FindingSeverity.BLOCKS, "e1", "could not be looked at", "no route");
    }

    @Test
    void aNodeThatIsProvedOffOnlyNeedsConsentAndIsLeftOutOfThePlan() {
        survey.readings.put(at("e1"), unreachable());
        survey.off.add(at("e1"));

        says(FindingSeverity.NEEDS_CONSENT, "e1", "is off already", "not flushed");
        ShutdownPlan plan = ShutdownPlan.of(survey.build(), false);
        assertThat(plan.unknown()).isEmpty();
        assertThat(plan.extras()).extracting(NodeToPowerOff::node).containsExactly("e2");
    }

    @Test
    void aNodeThatWasForgottenBlocks() {
        survey.nodes.remove("b2");

        says(FindingSeverity.BLOCKS, "b2", "was not looked at");
    }

    @Test
    void anUnknownReleaseBlocks() {
        survey.nodes.get("m1").era = ReleaseEra.UNKNOWN;

        says(FindingSeverity.BLOCKS, "m1", "release of Open vStorage is not known");
    }

    @Test
    void aReleaseThatKeepsItsConfigurationInEtcdBlocks() {
        survey.nodes.get("m1").services("ovs-etcd-config").era = ReleaseEra.UNKNOWN;

        says(FindingSeverity.BLOCKS, "m1", "configuration lies in etcd", "2.7.0 to 2.7.2");
    }

    @Test
    void aRoleThatDiffersFromTheInventoryNeedsConsent() {
        survey.nodes.get("e1").role(OpenVStorage.MASTER);

        says(FindingSeverity.NEEDS_CONSENT, "e1", "inventory says extra", "node says master", "ovs.json");
    }

    @Test
    void anUnknownRoleBlocks() {
        survey.nodes.get("e1").role = Optional.empty();

        says(FindingSeverity.BLOCKS, "e1", "role of the node is not known");
    }

    @Test
    void aClusterWithoutAMasterBlocks() {
        List.of("m1", "m2", "m3").forEach(m -> survey.nodes.get(m).role(OpenVStorage.EXTRA));

        assertThat(findings()).hasSize(4).first().satisfies(f -> assertThat(f.text())
                .contains("No node says that it is a master"));
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSED", "PMSUSPENDED", "CRASHED", "IDLE", "NO_STATE"})
    void aMachineThatCannotHearNeedsConsent(DomainState state) {
        survey.machines("e1", machine("db", state));

        assertThat(findings()).anySatisfy(f -> {
            assertThat(f.severity()).isEqualTo(FindingSeverity.NEEDS_CONSENT);
            assertThat(f.text()).contains("db", state.word(), "cannot be asked");
        });
    }

    @Test
    void runningMachinesAreCountedWithTheWarningThatTheyMayBeDeaf() {
        survey.machines("e1", machine("a", DomainState.RUNNING), machine("b", DomainState.SHUT_OFF));
        survey.machines("m1", machine("c", DomainState.RUNNING));

        says(FindingSeverity.INFORMS, "ovs", "2 virtual machines are running");
    }

    @Test
    void aMachineThatWasSavedToDiskNeedsConsent() {
        survey.machines("e1", new VirtualMachine("db", Optional.empty(), DomainState.SHUT_OFF, true, true));

        says(FindingSeverity.NEEDS_CONSENT, "e1", "saved to disk");
    }

    @Test
    void aDeadLibvirtBlocks() {
        survey.machines.put(at("e1"), unreachable());
        says(FindingSeverity.BLOCKS, "e1", "is not known");
    }

    @Test
    void aMissingLibvirtInforms() {
        survey.machines.put(at("e1"), read(new MachineListing(false, List.of(), new Reading.Read<>(Set.of()))));
        says(FindingSeverity.INFORMS, "e1", "no virsh");
    }

    @ParameterizedTest
    @EnumSource(names = {"HALTED", "ERROR", "UNREACHABLE", "OWNER_DOWN"})
    void aVolumeThatCannotBeFlushedNeedsConsent(VolumeState state) {
        survey.volumes("m1", volume("vp1", "a", "vp1id-m1", state));

        says(FindingSeverity.NEEDS_CONSENT, "vp1", "1 volume cannot be flushed", state.word(), "a");
    }

    @Test
    void aVolumeOfAnAbsentOwnerNeedsConsent() {
        survey.volumes("m1", volume("vp1", "a", "vp1id-m9", VolumeState.NOT_LOCAL));

        says(FindingSeverity.NEEDS_CONSENT, "vp1", "unowned");
    }

    @Test
    void aVolumeThatASilentNodeMayOwnIsNotSaidToHaveNoOwner() {
        survey.readings.put(at("e1"), unreachable());
        survey.volumes.remove(at("e1"));
        survey.volumes("m1", volume("vp1", "a", "vp1id-e1", VolumeState.NOT_LOCAL));

        assertThat(findings())
                .filteredOn(finding -> finding.subject().equals("vp1"))
                .singleElement()
                .satisfies(finding -> assertThat(finding.text())
                        .isEqualTo("How 1 volume is stays unknown, since e1 did not answer and may own it: a"));
    }

    @Test
    void manyVolumesAreOneFinding() {
        List<Volume> many = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            many.add(volume("vp1", "v" + i, "vp1id-m1", VolumeState.HALTED));
        }
        survey.volumes("m1", many.toArray(Volume[]::new));

        says(FindingSeverity.NEEDS_CONSENT, "vp1", "1000 volumes", "v0", "v500", "v999");
    }

    @Test
    void aVolumedriverThatIsDownNeedsConsent() {
        survey.volumes.put(at("m1"), read(fault("vp1", VolumeState.VOLUMEDRIVER_DOWN)));

        says(FindingSeverity.NEEDS_CONSENT, "m1", "vp1", "volumedriver-down");
    }

    @Test
    void aVPoolThatNobodyCanListNeedsConsent() {
        survey.volumes.clear();
        survey.volumes.put(at("m1"), read(fault("vp1", VolumeState.VOLUMEDRIVER_DOWN)));

        assertThat(findings()).extracting(Finding::subject).containsExactlyInAnyOrder("m1", "vp1");
        assertThat(findings()).extracting(Finding::severity).containsOnly(FindingSeverity.NEEDS_CONSENT);
    }

    @Test
    void volumesThatCouldNotBeListedNeedConsent() {
        survey.volumes.put(at("e1"), unreachable());

        says(FindingSeverity.NEEDS_CONSENT, "e1", "volumes of the node could not be listed");
    }

    @Test
    void remoteEdgeAndNfsClientsNeedConsent() {
        // 127.0.0.1 is a guest on the node itself
        List<EdgeClient> clients =
                List.of(new EdgeClient("vp1", "10.0.0.7", "a"), new EdgeClient("vp1", "127.0.0.1", "b"));
        VolumeReport used = new VolumeReport(Set.of("vp1"), List.of(), List.of(), clients, Set.of(), Map.of());
        survey.volumes.put(at("e1"), read(used));
        survey.machines.put(at("e2"), read(new MachineListing(true, List.of(), read(Set.of("10.0.0.9")))));

        String warning = "Other machines use its storage over the network: %s."
                + " Stop what runs there first, or its disks go away.";
        assertThat(findings())
                .contains(
                        needsConsent("e1", warning.formatted("10.0.0.7 (vp1/a)"))
                                .ofKind("clients [10.0.0.7]"),
                        needsConsent("e2", warning.formatted("10.0.0.9 (NFS)")).ofKind("clients [10.0.0.9]"));
    }

    @Test
    void unknownNfsClientsNeedConsent() {
        survey.machines.put(at("e2"), read(new MachineListing(true, List.of(), unreachable())));
        says(FindingSeverity.NEEDS_CONSENT, "e2", "over NFS is not known", "no route");
    }

    @Test
    void aVolumedriverTooOldToListItsClientsInforms() {
        VolumeReport old = new VolumeReport(Set.of("vp1"), List.of(), List.of(), List.of(), Set.of("vp1"), Map.of());
        survey.volumes.put(at("e1"), read(old));
        survey.volumes.put(at("m1"), read(old));
        says(FindingSeverity.INFORMS, "vp1", "Nobody can know", "older than 6.1");
    }

    @Test
    void leftoversAndLaggingLogsInform() {
        Volume volume = volume("vp1", "a", "vp1id-m1", VolumeState.PRESENT, "DEGRADED", "quiesce-1-x");
        survey.volumes("m1", volume);

        assertThat(findings())
                .extracting(Finding::text)
                .containsExactlyInAnyOrder(
                        "Snapshots of earlier runs were left behind: a: quiesce-1-x.",
                        "The distributed transaction log is not in step: a DEGRADED.");
        assertThat(findings()).extracting(Finding::severity).containsOnly(FindingSeverity.INFORMS);
    }

    @Test
    void servicesThatAreDownInform() {
        survey.nodes.get("m1").services.add(new ServiceUnit("ovs-workers", "stop/waiting", 0));

        says(FindingSeverity.INFORMS, "m1", "Not running: ovs-workers (stop/waiting)");
    }

    /** No step would probe that vPool's volumes, and the nodes would power off with unflushed writes. */
    @Test
    void aVPoolThatTheInventoryLacksNeedsConsent() {
        survey.nodes.get("e1").services("ovs-volumedriver_vp3");

        says(FindingSeverity.NEEDS_CONSENT, "e1", "vp3", "inventory does not have");
    }

    @Test
    void aVPoolThatIsNotMountedInforms() {
        survey.nodes.get("m1").vpools = Map.of("vp1", MountStatus.STALE, "vp2", MountStatus.NOT_MOUNTED);
        survey.nodes.get("b1").vpools = Map.of("vp1", MountStatus.NOT_MOUNTED);

        assertThat(findings())
                .extracting(Finding::text)
                .containsExactlyInAnyOrder("The vPool vp1 does not answer here.", "The vPool vp2 is not mounted here.");
    }

    @Test
    void anArakoonClusterWithoutAMasterNeedsConsent() {
        List.of("m1", "m2", "m3")
                .forEach(m -> survey.arakoon.put(
                        at(m), read(Map.of("ovsdb", Fixtures.SEEKS, "voldrv", Fixtures.led(m, "m1")))));

        says(FindingSeverity.NEEDS_CONSENT, "arakoon ovsdb", "has no master", "m1 seeks a master");
    }

    @Test
    void severalMembersThatLeadNeedConsent() {
        survey.arakoon.put(at("m2"), read(Map.of("ovsdb", Fixtures.LEADS, "voldrv", Fixtures.FOLLOWS)));

        says(FindingSeverity.NEEDS_CONSENT, "arakoon ovsdb", "several that lead: m1, m2");
    }

    @Test
    void oneMemberThatCatchesUpInforms() {
        survey.arakoon.put(at("m2"), read(Map.of("ovsdb", Fixtures.CATCHES_UP, "voldrv", Fixtures.FOLLOWS)));

        says(FindingSeverity.INFORMS, "arakoon ovsdb", "m2 still catches up");
    }

    @Test
    void anArakoonThatWasNotReadNeedsConsent() {
        survey.arakoon.put(at("m2"), unreachable());

        says(FindingSeverity.NEEDS_CONSENT, "m2", "not known here");
    }

    @Test
    void rabbitMqOnlyInforms() {
        Set<String> nodes = Set.of("rabbit@m1", "rabbit@m2");
        rabbit(new RabbitState.Down("nodedown"), "is down");
        rabbit(new RabbitState.BrokerStopped("waits"), "is stopped");
        rabbit(new RabbitState.NotAllowed("Only root"), "could not be asked");
        rabbit(
                new RabbitState.Answering(nodes, nodes, Set.of(), Map.of("rabbit@m1", Set.of("rabbit@m2")), List.of()),
                "partitioned");
        rabbit(
                new RabbitState.Answering(nodes, Set.of("rabbit@m1"), Set.of(), Map.of(), List.of()),
                "misses rabbit@m2");
        rabbit(new RabbitState.Answering(nodes, nodes, Set.of(), Map.of(), List.of("disk")), "alarm: disk");

        survey.rabbit.put(at("m1"), unreachable());
        says(FindingSeverity.INFORMS, "m1", "did not answer");
    }

    private void rabbit(RabbitState state, String part) {
        survey.rabbit.put(at("m1"), read(state));
        says(FindingSeverity.INFORMS, "m1", part);
    }

    @Test
    void aRootDiskThatIsNearlyFullInforms() {
        survey.nodes.get("e1").rootFree = 10;
        assertThat(findings()).isEmpty();

        survey.nodes.get("e1").rootFree = 9;
        says(FindingSeverity.INFORMS, "e1", "9%");
    }

    @Test
    void theGravestComesFirst() {
        survey.nodes.get("e1").rootFree = 1;
        survey.off.add(at("e1"));
        survey.readings.put(new Target("ovs", "m3"), unreachable());

        assertThat(findings())
                .extracting(Finding::severity)
                .containsExactly(FindingSeverity.BLOCKS, FindingSeverity.NEEDS_CONSENT, FindingSeverity.INFORMS);
    }

    /** Addresses from the kernel are written in full, while people shorten them. */
    @Test
    void ownIpv6AddressesAreNoClientsFromElsewhere() {
        Set<String> clients = Set.of("0:0:0:0:0:0:0:1", "2001:db8:0:0:0:0:0:7", "2001:db8:0:0:0:0:0:9");
        survey.machines.put(at("e2"), read(new MachineListing(true, List.of(), read(clients))));
        Survey s = survey.build();
        List<Node> nodes = s.cluster().nodes().stream()
                .map(n -> new Node(n.name(), "2001:DB8::7", n.port(), n.roles(), n.ssh()))
                .toList();
        Cluster cluster =
                new Cluster("ovs", OpenVStorage.STACK, nodes, s.cluster().vpools());
        Survey overIpv6 = new Survey(
                cluster,
                s.nodes(),
                s.volumes(),
                s.machines(),
                s.arakoon(),
                s.rabbit(),
                s.daemons(),
                s.disks(),
                s.off());

        assertThat(SurveyFindings.of(overIpv6)).singleElement().satisfies(f -> assertThat(f.kind())
                .isEqualTo("clients [2001:db8:0:0:0:0:0:9]"));
    }
}
