package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;
import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.fault;
import static io.quiesce.stacks.openvstorage.node.Fixtures.machine;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static io.quiesce.stacks.openvstorage.node.Fixtures.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import io.quiesce.stacks.openvstorage.node.Fixtures.PreflightBuilder;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.RabbitState;
import io.quiesce.stacks.openvstorage.node.ReleaseEra;
import io.quiesce.stacks.openvstorage.node.ServiceUnit;
import io.quiesce.stacks.openvstorage.vms.DomainState;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.volumes.EdgeClient;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeDependencies;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ShutdownFindingsTest {

    private final PreflightBuilder preflight = new PreflightBuilder();

    private List<Finding> findings() {
        return ShutdownFindings.find(preflight.build(), Set.of(), true);
    }

    private void says(FindingSeverity severity, String subject, FindingCode code, Object... values) {
        assertThat(findings())
                .singleElement()
                .usingRecursiveComparison()
                .ignoringFields("kind")
                .isEqualTo(Finding.of(severity, subject, code, values));
    }

    @Test
    void aHealthyClusterGivesNone() {
        assertThat(findings()).isEmpty();
    }

    @Test
    void aNodeThatDoesNotAnswerBlocks() {
        preflight.readings.put(at("e1"), unreachable());

        says(FindingSeverity.BLOCKS, "e1", ShutdownCode.NODE_UNREAD, "nothing was sent: no route");
    }

    @Test
    void aNodeThatIsProvedOffOnlyNeedsConsentAndIsLeftOutOfThePlan() {
        preflight.readings.put(at("e1"), unreachable());
        preflight.off.add(at("e1"));

        says(FindingSeverity.NEEDS_CONSENT, "e1", ShutdownCode.OFF_ALREADY);
        ShutdownPlan plan = ShutdownPlan.of(preflight.build(), false);
        assertThat(plan.unknown()).isEmpty();
        assertThat(plan.extras()).extracting(NodeToPowerOff::node).containsExactly("e2");
    }

    @Test
    void aNodeThatWasForgottenBlocks() {
        preflight.nodes.remove("b2");

        says(FindingSeverity.BLOCKS, "b2", ShutdownCode.NOT_PROBED);
    }

    @Test
    void anUnknownReleaseBlocks() {
        preflight.nodes.get("m1").era = ReleaseEra.UNKNOWN;

        says(FindingSeverity.BLOCKS, "m1", ShutdownCode.UNKNOWN_RELEASE);
    }

    @Test
    void aReleaseThatKeepsItsConfigurationInEtcdBlocks() {
        preflight.nodes.get("m1").services("ovs-etcd-config").era = ReleaseEra.UNKNOWN;

        says(FindingSeverity.BLOCKS, "m1", ShutdownCode.ETCD_RELEASE);
    }

    @Test
    void aRoleThatDiffersFromTheInventoryNeedsConsent() {
        preflight.nodes.get("e1").role(OpenVStorage.MASTER);

        says(FindingSeverity.NEEDS_CONSENT, "e1", ShutdownCode.OTHER_ROLE, "extra", "master", "ovs.json");
    }

    @Test
    void anUnknownRoleBlocks() {
        preflight.nodes.get("e1").role = Optional.empty();

        says(FindingSeverity.BLOCKS, "e1", ShutdownCode.UNKNOWN_ROLE, "ovs.json");
    }

    @Test
    void aClusterWithoutAMasterBlocks() {
        List.of("m1", "m2", "m3").forEach(m -> preflight.nodes.get(m).role(OpenVStorage.EXTRA));

        assertThat(findings()).hasSize(4).first().isEqualTo(blocks("ovs", ShutdownCode.NO_MASTER));
    }

    @Test
    void aShutdownOfOnlyTheBackendNeedsNoMaster() {
        List.of("m1", "m2", "m3").forEach(m -> preflight.nodes.get(m).role(OpenVStorage.EXTRA));

        assertThat(ShutdownFindings.find(preflight.build(), Set.of(), false))
                .hasSize(3)
                .doesNotContain(blocks("ovs", ShutdownCode.NO_MASTER));
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSED", "PMSUSPENDED", "CRASHED", "IDLE", "NO_STATE"})
    void aMachineThatCannotHearNeedsConsent(DomainState state) {
        preflight.machines("e1", machine("db", state));

        assertThat(findings()).contains(needsConsent("e1", ShutdownCode.VM_CANNOT_BE_ASKED, "db", state.word()));
    }

    @Test
    void runningMachinesAreCountedWithTheWarningThatTheyMayBeDeaf() {
        preflight.machines("e1", machine("a", DomainState.RUNNING), machine("b", DomainState.SHUT_OFF));
        preflight.machines("m1", machine("c", DomainState.RUNNING));

        says(FindingSeverity.INFORMS, "ovs", ShutdownCode.VMS_RUN, 2);
    }

    @Test
    void aMachineThatWasSavedToDiskNeedsConsent() {
        preflight.machines(
                "e1",
                new VirtualMachine(
                        "db",
                        Optional.empty(),
                        DomainState.SHUT_OFF,
                        true,
                        true,
                        false,
                        Optional.of(List.of()),
                        false));

        says(FindingSeverity.NEEDS_CONSENT, "e1", ShutdownCode.VM_SAVED_TO_DISK, "db");
    }

    @Test
    void aDeadLibvirtBlocks() {
        preflight.machines.put(at("e1"), unreachable());
        says(FindingSeverity.BLOCKS, "e1", ShutdownCode.VMS_UNREAD, "nothing was sent: no route");
    }

    @Test
    void aMissingLibvirtInforms() {
        preflight.machines.put(at("e1"), read(new MachineListing(false, List.of(), new Reading.Read<>(Set.of()))));
        says(FindingSeverity.INFORMS, "e1", ShutdownCode.NO_VIRSH);
    }

    @ParameterizedTest
    @EnumSource(names = {"HALTED", "ERROR", "UNREACHABLE", "OWNER_DOWN"})
    void aVolumeThatCannotBeFlushedNeedsConsent(VolumeState state) {
        preflight.volumes("m1", volume("vp1", "a", "vp1id-m1", state));

        says(FindingSeverity.NEEDS_CONSENT, "vp1", VPoolCode.CANNOT_BE_FLUSHED, "a", state.word());
    }

    @Test
    void aVolumeOfAnAbsentOwnerNeedsConsent() {
        preflight.volumes("m1", volume("vp1", "a", "vp1id-m9", VolumeState.NOT_LOCAL));

        says(FindingSeverity.NEEDS_CONSENT, "vp1", VPoolCode.CANNOT_BE_FLUSHED, "a", "unowned");
    }

    @Test
    void aVolumeThatASilentNodeMayOwnIsNotSaidToHaveNoOwner() {
        preflight.readings.put(at("e1"), unreachable());
        preflight.volumes.remove(at("e1"));
        preflight.volumes("m1", volume("vp1", "a", "vp1id-e1", VolumeState.NOT_LOCAL));

        assertThat(findings())
                .filteredOn(finding -> finding.subject().equals("vp1"))
                .singleElement()
                .isEqualTo(needsConsent("vp1", VPoolCode.OWNER_IS_SILENT, "a", "e1")
                        .withKind("not flushed, unowned"));
    }

    @Test
    void manyVolumesAreOneFinding() {
        List<Volume> many = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            many.add(volume("vp1", "v" + i, "vp1id-m1", VolumeState.HALTED));
        }
        preflight.volumes("m1", many.toArray(Volume[]::new));

        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(FindingSeverity.NEEDS_CONSENT);
            assertThat(finding.subject()).isEqualTo("vp1");
            assertThat(finding.code()).isEqualTo(VPoolCode.CANNOT_BE_FLUSHED.id());
            assertThat(finding.values().get("volumes")).hasSize(1000).contains("v0", "v500", "v999");
        });
    }

    @Test
    void aVolumedriverThatIsDownNeedsConsent() {
        preflight.volumes.put(at("m1"), read(fault("vp1", VolumeState.VOLUMEDRIVER_DOWN)));

        says(FindingSeverity.NEEDS_CONSENT, "m1", VPoolCode.POOL_FAULT, "vp1", "volumedriver-down", "why");
    }

    @Test
    void aVPoolThatNobodyCanListNeedsConsent() {
        preflight.volumes.clear();
        preflight.volumes.put(at("m1"), read(fault("vp1", VolumeState.VOLUMEDRIVER_DOWN)));

        assertThat(findings()).extracting(Finding::subject).containsExactlyInAnyOrder("m1", "vp1");
        assertThat(findings()).extracting(Finding::severity).containsOnly(FindingSeverity.NEEDS_CONSENT);
    }

    @Test
    void volumesThatCouldNotBeListedNeedConsent() {
        preflight.volumes.put(at("e1"), unreachable());

        says(FindingSeverity.NEEDS_CONSENT, "e1", VPoolCode.NODE_UNLISTED, "nothing was sent: no route");
    }

    @Test
    void remoteEdgeAndNfsClientsNeedConsent() {

        List<EdgeClient> clients =
                List.of(new EdgeClient("vp1", "10.0.0.7", "a"), new EdgeClient("vp1", "127.0.0.1", "b"));
        VolumeReport used = new VolumeReport(
                Set.of("vp1"), List.of(), List.of(), clients, Set.of(), Map.of(), Map.of(), VolumeDependencies.NONE);
        preflight.volumes.put(at("e1"), read(used));
        preflight.machines.put(at("e2"), read(new MachineListing(true, List.of(), read(Set.of("10.0.0.9")))));

        assertThat(findings())
                .contains(
                        needsConsent("e1", VPoolCode.OUTSIDE_CLIENTS, "10.0.0.7 (vp1/a)")
                                .withKind("clients [10.0.0.7]"),
                        needsConsent("e2", VPoolCode.OUTSIDE_CLIENTS, "10.0.0.9 (NFS)")
                                .withKind("clients [10.0.0.9]"),
                        needsConsent("e1", VPoolCode.LOCAL_CLIENTS, "vp1/b"));
    }

    @Test
    void aFailedListOfClientsNeedsConsent() {
        preflight.volumes.put(
                at("e1"),
                read(new VolumeReport(
                        Set.of("vp1"),
                        List.of(),
                        List.of(),
                        List.of(),
                        Set.of(),
                        Map.of("vp1", "refused"),
                        Map.of(),
                        VolumeDependencies.NONE)));

        says(FindingSeverity.NEEDS_CONSENT, "e1", VPoolCode.CLIENTS_UNREAD, "vp1", "refused");
    }

    @Test
    void unknownNfsClientsNeedConsent() {
        preflight.machines.put(at("e2"), read(new MachineListing(true, List.of(), unreachable())));
        says(FindingSeverity.NEEDS_CONSENT, "e2", VPoolCode.NFS_UNREAD, "nothing was sent: no route");
    }

    @Test
    void aVolumedriverTooOldToListItsClientsInforms() {
        VolumeReport old = new VolumeReport(
                Set.of("vp1"),
                List.of(),
                List.of(),
                List.of(),
                Set.of("vp1"),
                Map.of(),
                Map.of(),
                VolumeDependencies.NONE);
        preflight.volumes.put(at("e1"), read(old));
        preflight.volumes.put(at("m1"), read(old));
        says(FindingSeverity.INFORMS, "vp1", VPoolCode.TOO_OLD_TO_LIST_CLIENTS);
        assertThat(findings()).singleElement().matches(Finding::notChecked);
    }

    @Test
    void guestsAndBrokersThatCouldNotBeAskedAreNotChecked() {
        preflight.machines.put(at("e1"), read(new MachineListing(false, List.of(), read(Set.of()))));
        preflight.rabbit.put(at("m1"), unreachable());

        assertThat(findings()).hasSize(2).allMatch(Finding::notChecked);
    }

    @Test
    void aTransientGuestHoldsUpNoShutdownOnBattery() {
        preflight.machines(
                "e1",
                new VirtualMachine(
                        "db",
                        Optional.empty(),
                        DomainState.RUNNING,
                        false,
                        false,
                        true,
                        Optional.of(List.of()),
                        false));

        assertThat(findings())
                .contains(needsConsent("e1", ShutdownCode.VM_TRANSIENT, "db"))
                .noneMatch(Finding::countsOnBattery);
    }

    @Test
    void leftoversAndLaggingLogsInform() {
        Volume volume = volume("vp1", "a", "vp1id-m1", VolumeState.PRESENT, "DEGRADED", "quiesce-1-x");
        preflight.volumes("m1", volume);

        assertThat(findings())
                .containsExactlyInAnyOrder(
                        informs("vp1", VPoolCode.OLD_SNAPSHOTS, "a: quiesce-1-x"),
                        informs("vp1", VPoolCode.DTL_LAGS, "a DEGRADED"));
    }

    @Test
    void servicesThatAreDownInform() {
        preflight.nodes.get("m1").services.add(new ServiceUnit("ovs-workers", "stop/waiting", 0));

        says(FindingSeverity.INFORMS, "m1", ShutdownCode.SERVICES_DOWN, "ovs-workers (stop/waiting)");
    }

    /** No step would probe that vPool's volumes, and the nodes would power off with unflushed writes. */
    @Test
    void aVPoolThatTheInventoryLacksNeedsConsent() {
        preflight.nodes.get("e1").services("ovs-volumedriver_vp3");

        says(FindingSeverity.NEEDS_CONSENT, "e1", ShutdownCode.VPOOL_NOT_IN_INVENTORY, "vp3");
    }

    @Test
    void aVPoolThatIsNotMountedInforms() {
        preflight.nodes.get("m1").vpools = Map.of("vp1", MountStatus.STALE, "vp2", MountStatus.NOT_MOUNTED);
        preflight.nodes.get("b1").vpools = Map.of("vp1", MountStatus.NOT_MOUNTED);

        assertThat(findings())
                .containsExactlyInAnyOrder(
                        informs("m1", ShutdownCode.VPOOL_STALE, "vp1"),
                        informs("m1", ShutdownCode.VPOOL_NOT_MOUNTED, "vp2"));
    }

    @Test
    void anArakoonClusterWithoutAMasterNeedsConsent() {
        List.of("m1", "m2", "m3")
                .forEach(m -> preflight.arakoon.put(
                        at(m), read(Map.of("ovsdb", Fixtures.SEEKS, "voldrv", Fixtures.led(m, "m1")))));

        says(
                FindingSeverity.NEEDS_CONSENT,
                "arakoon ovsdb",
                ShutdownCode.ARAKOON_WITHOUT_MASTER,
                List.of(
                        "m1 is looking for a master (Wait_for_promises)",
                        "m2 is looking for a master (Wait_for_promises)",
                        "m3 is looking for a master (Wait_for_promises)"));
    }

    @Test
    void severalMembersThatLeadNeedConsent() {
        preflight.arakoon.put(at("m2"), read(Map.of("ovsdb", Fixtures.LEADS, "voldrv", Fixtures.FOLLOWS)));

        says(
                FindingSeverity.NEEDS_CONSENT,
                "arakoon ovsdb",
                ShutdownCode.ARAKOON_WITHOUT_MASTER,
                List.of(
                        "m1 is one of several masters: m1, m2",
                        "m2 is one of several masters: m1, m2",
                        "m3 is one of several masters: m1, m2"));
    }

    @Test
    void oneMemberThatCatchesUpInforms() {
        preflight.arakoon.put(at("m2"), read(Map.of("ovsdb", Fixtures.CATCHES_UP, "voldrv", Fixtures.FOLLOWS)));

        says(
                FindingSeverity.INFORMS,
                "arakoon ovsdb",
                ShutdownCode.ARAKOON_OUT_OF_STEP,
                "m2 is still catching up with the master (Slave_discovered_other_master)");
    }

    @Test
    void anArakoonThatWasNotReadNeedsConsent() {
        preflight.arakoon.put(at("m2"), unreachable());

        says(FindingSeverity.NEEDS_CONSENT, "m2", ShutdownCode.ARAKOON_UNREAD, "nothing was sent: no route");
    }

    @Test
    void rabbitMqOnlyInforms() {
        Set<String> nodes = Set.of("rabbit@m1", "rabbit@m2");
        rabbit(new RabbitState.Down("nodedown"), ShutdownCode.RABBITMQ_DOWN, "nodedown");
        rabbit(new RabbitState.BrokerStopped("waits"), ShutdownCode.RABBITMQ_STOPPED, "waits");
        rabbit(new RabbitState.NotAllowed("Only root"), ShutdownCode.RABBITMQ_NOT_ALLOWED, "Only root");
        rabbit(
                new RabbitState.Answering(nodes, nodes, Set.of(), Map.of("rabbit@m1", Set.of("rabbit@m2")), List.of()),
                ShutdownCode.RABBITMQ_PARTITIONED,
                "{rabbit@m1=[rabbit@m2]}");
        rabbit(
                new RabbitState.Answering(nodes, Set.of("rabbit@m1"), Set.of(), Map.of(), List.of()),
                ShutdownCode.RABBITMQ_MISSES_NODES,
                "rabbit@m2");
        rabbit(
                new RabbitState.Answering(nodes, nodes, Set.of(), Map.of(), List.of("disk")),
                ShutdownCode.RABBITMQ_ALARM,
                "disk");

        preflight.rabbit.put(at("m1"), unreachable());
        says(FindingSeverity.INFORMS, "m1", ShutdownCode.RABBITMQ_UNREAD, "nothing was sent: no route");
    }

    private void rabbit(RabbitState state, FindingCode code, String value) {
        preflight.rabbit.put(at("m1"), read(state));
        says(FindingSeverity.INFORMS, "m1", code, value);
    }

    @Test
    void aRootDiskThatIsNearlyFullInforms() {
        preflight.nodes.get("e1").rootFree = 10;
        assertThat(findings()).isEmpty();

        preflight.nodes.get("e1").rootFree = 9;
        says(FindingSeverity.INFORMS, "e1", ShutdownCode.LITTLE_SPACE, 9);
    }

    @Test
    void theGravestComesFirst() {
        preflight.nodes.get("e1").rootFree = 1;
        preflight.off.add(at("e1"));
        preflight.readings.put(new Target("ovs", "m3"), unreachable());

        assertThat(findings())
                .extracting(Finding::severity)
                .containsExactly(FindingSeverity.BLOCKS, FindingSeverity.NEEDS_CONSENT, FindingSeverity.INFORMS);
    }

    /** Addresses from the kernel are written in full, while people shorten them. */
    @Test
    void ownIpv6AddressesAreNoClientsFromElsewhere() {
        Set<String> clients = Set.of("0:0:0:0:0:0:0:1", "2001:db8:0:0:0:0:0:7", "2001:db8:0:0:0:0:0:9");
        preflight.machines.put(at("e2"), read(new MachineListing(true, List.of(), read(clients))));
        PreflightReadings s = preflight.build();
        List<Node> nodes = s.cluster().nodes().stream()
                .map(n -> new Node(n.name(), "2001:DB8::7", n.port(), n.roles(), n.ssh()))
                .toList();
        Cluster cluster =
                new Cluster("ovs", OpenVStorage.STACK, nodes, s.cluster().vpools());
        PreflightReadings overIpv6 = new PreflightReadings(
                cluster,
                s.nodes(),
                s.volumes(),
                s.machines(),
                s.arakoon(),
                s.rabbit(),
                s.daemons(),
                s.disks(),
                s.off(),
                s.flushed());

        assertThat(ShutdownFindings.find(overIpv6, Set.of(), true))
                .filteredOn(Finding::countsOnBattery)
                .singleElement()
                .satisfies(f -> assertThat(f.kind()).isEqualTo("clients [2001:db8:0:0:0:0:0:9]"));
    }
}
