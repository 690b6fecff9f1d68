package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.machine;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static io.quiesce.stacks.openvstorage.node.Fixtures.volume;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.stacks.openvstorage.node.ArakoonPeer;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import io.quiesce.stacks.openvstorage.node.Fixtures.PreflightBuilder;
import io.quiesce.stacks.openvstorage.node.FrameworkConfiguration;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.Quorum;
import io.quiesce.stacks.openvstorage.node.QuorumVerdict;
import io.quiesce.stacks.openvstorage.vms.DomainState;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.volumes.EdgeClient;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeDependencies;
import io.quiesce.stacks.openvstorage.volumes.VolumeDependencies.GuestDisk;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The server e1 is to go. It owns the volume vp1/a, and e2 owns vp1/b. */
class NodeStopObstaclesTest {

    private static final QuorumVerdict ALLOWED = new QuorumVerdict.Allowed(Map.of("ovsdb", new Quorum(3, 3)), Set.of());
    private static final Map<String, String> ADDRESSES = Map.of("e1", "10.0.0.1", "e2", "10.0.0.2", "m1", "10.0.0.3");
    private static final Map<String, String> VOLUMES = Map.of("e1", "a", "e2", "b", "m1", "c");
    private static final GuestDisk DISK_ON_E1 = new GuestDisk("web", "web.raw", Optional.of("vp1/a"));
    private static final Finding WEB_BLOCKS =
            blocks("e1", NodeStopCode.GUEST_USES_VOLUMES, "web", "e2", "e1", "web.raw");

    private final PreflightBuilder preflight = new PreflightBuilder();

    NodeStopObstaclesTest() {
        ADDRESSES.keySet().forEach(node -> report(node, List.of(), List.of(), List.of()));
    }

    private void report(String node, List<GuestDisk> disks, List<EdgeClient> clients, List<String> metadataServers) {
        Volume own = volume("vp1", VOLUMES.get(node), "vp1id-" + node, VolumeState.PRESENT, "OK_SYNC");
        VolumeDependencies dependencies = new VolumeDependencies(
                disks,
                metadataServers.isEmpty() ? Map.of() : Map.of(own.key(), metadataServers),
                Set.of(ADDRESSES.get(node)));
        preflight.volumes.put(
                at(node),
                read(new VolumeReport(
                        Set.of("vp1"), List.of(own), List.of(), clients, Set.of(), Map.of(), Map.of(), dependencies)));
    }

    private void guest(String node, GuestDisk disk, DomainState state) {
        report(node, List.of(disk), List.of(), List.of());
        preflight.machines(node, machine(disk.guest(), state));
    }

    private void client(String portal, String address, String volume) {
        report(portal, List.of(), List.of(new EdgeClient("vp1", address, volume)), List.of());
    }

    private List<Finding> obstacles(String... ownedBefore) {
        return NodeStopObstacles.find(preflight.build(), at("e1"), ALLOWED, Set.of(ownedBefore)).stream()
                .filter(finding -> finding.severity() != FindingSeverity.INFORMS)
                .toList();
    }

    private void assertWarnsOf(NodeStopCode code) {
        assertThat(obstacles())
                .extracting(Finding::severity, Finding::code)
                .containsExactly(tuple(FindingSeverity.NEEDS_CONSENT, code.id()));
    }

    @Test
    void aGuestElsewhereBlocksUntilItIsShutOff() {
        guest("e2", DISK_ON_E1, DomainState.RUNNING);
        assertThat(obstacles()).containsExactly(WEB_BLOCKS);

        guest("e2", DISK_ON_E1, DomainState.PAUSED);
        assertThat(obstacles()).containsExactly(WEB_BLOCKS);

        guest("e2", DISK_ON_E1, DomainState.SHUT_OFF);
        assertThat(obstacles()).isEmpty();
    }

    @Test
    void aGuestWhoseStateIsUnknownBlocks() {
        guest("e2", DISK_ON_E1, DomainState.SHUT_OFF);
        preflight.machines.put(at("e2"), unreachable());

        assertThat(obstacles()).containsExactly(WEB_BLOCKS);
    }

    @Test
    void theServersOwnGuestsAndThoseOnOtherVolumesAreNoObstacle() {
        guest("e1", DISK_ON_E1, DomainState.RUNNING);
        guest("m1", new GuestDisk("db", "db.raw", Optional.of("vp1/b")), DomainState.RUNNING);

        assertThat(obstacles()).isEmpty();
    }

    @Test
    void anUnidentifiedDiskNeedsConsent() {
        guest("e2", new GuestDisk("web", "web.raw", Optional.empty()), DomainState.RUNNING);

        assertWarnsOf(NodeStopCode.GUEST_MAY_USE_VOLUMES);
    }

    @Test
    void aClientOnAnotherNodeBlocksWhereverItConnects() {
        Finding blocked = blocks("e1", NodeStopCode.NODE_USES_STORAGE, "e2", "e1", "vp1/a");
        for (List<String> way :
                List.of(List.of("e1", "10.0.0.2"), List.of("m1", "10.0.0.2"), List.of("e2", "127.0.0.1"))) {
            client(way.get(0), way.get(1), "a");
            assertThat(obstacles()).as("%s", way).containsExactly(blocked);
            report(way.get(0), List.of(), List.of(), List.of());
        }
    }

    @Test
    void anNfsClientOnAnotherNodeBlocks() {
        preflight.machines.put(at("e1"), read(new MachineListing(true, List.of(), read(Set.of("10.0.0.2")))));

        assertThat(obstacles()).containsExactly(blocks("e1", NodeStopCode.NODE_USES_STORAGE, "e2", "e1", "NFS"));
    }

    @Test
    void clientsOnTheServerAndClientsOfOtherVolumesAreNoObstacle() {
        client("e1", "127.0.0.1", "a");
        client("e2", "10.0.0.1", "a");
        client("m1", "10.0.0.2", "b");

        assertThat(obstacles()).isEmpty();
    }

    @Test
    void aClientOnTheServerIsNamedThroughAnyNodeUnlessItIsARunningGuest() {
        client("e2", "10.0.0.1", "a");
        Finding named = Finding.needsConsent("e1", VPoolCode.LOCAL_CLIENTS, "vp1/a");
        GuestDisk disk = new GuestDisk("web01", "web01.raw", Optional.of("vp1/a"));

        guest("e1", disk, DomainState.SHUT_OFF);
        assertThat(clientsBeyond()).containsExactly(named).noneMatch(Finding::countsOnBattery);
        assertThat(clientsBeyond(named)).isEmpty();

        guest("e1", disk, DomainState.RUNNING);
        assertThat(clientsBeyond()).isEmpty();
    }

    @Test
    void anAcceptedOutsideClientCoversNoOtherAddress() {
        Finding accepted =
                Finding.needsConsent("m1", VPoolCode.OUTSIDE_CLIENTS, List.of("192.0.2.7 (vp1/c)", "192.0.2.8 (NFS)"));

        client("e1", "192.0.2.7", "a");
        assertThat(clientsBeyond(accepted)).isEmpty();

        client("e1", "192.0.2.9", "a");
        assertThat(clientsBeyond(accepted)).singleElement().matches(Finding::countsOnBattery);
    }

    private List<Finding> clientsBeyond(Finding... accepted) {
        return new Clients(preflight.build(), Clients.keys(List.of(accepted))).find(List.of(at("e1")));
    }

    @Test
    void anOutsideClientThatComesThroughAnotherNodeNeedsConsent() {
        client("m1", "192.0.2.7", "a");

        assertWarnsOf(NodeStopCode.OUTSIDE_CLIENT_USES_VOLUME);
    }

    @Test
    void aMasterMetadataServerNeedsConsentAndASlaveDoesNot() {
        report("e2", List.of(), List.of(), List.of("10.0.0.2", "10.0.0.1"));
        report("e1", List.of(), List.of(), List.of("10.0.0.1"));
        assertThat(obstacles()).isEmpty();

        report("e2", List.of(), List.of(), List.of("10.0.0.1", "10.0.0.3"));
        assertWarnsOf(NodeStopCode.METADATA_FAILS_OVER);
    }

    @Test
    void consentToAFailoverDoesNotCoverTheLossOfTheSlave() {
        report("e2", List.of(), List.of(), List.of("10.0.0.1", "10.0.0.3"));
        Finding accepted = obstacles().get(0);

        preflight.volumes.put(at("m1"), read(Fixtures.fault("vp1", VolumeState.VOLUMEDRIVER_DOWN)));

        assertWarnsOf(NodeStopCode.METADATA_WITHOUT_SLAVE);
        assertThat(accepted.covers(obstacles().get(0))).isFalse();
    }

    @Test
    void theAnswerIsTheSameOnceTheServerIsDown() {
        preflight.readings.put(at("e1"), unreachable());
        preflight.volumes.remove(at("e1"));
        preflight.volumes("m2", volume("vp1", "a", "", VolumeState.OWNER_DOWN));
        assertThat(obstacles("vp1/a")).isEmpty();

        guest("e2", DISK_ON_E1, DomainState.RUNNING);
        assertThat(obstacles("vp1/a")).containsExactly(WEB_BLOCKS);
    }

    @Test
    void aVolumeThatHasMovedAwayIsNoLongerTheServers() {
        guest("e2", new GuestDisk("web", "web.raw", Optional.of("vp1/b")), DomainState.RUNNING);

        assertThat(obstacles("vp1/b")).isEmpty();
    }

    @Test
    void anUnidentifiedDiskIsNoObstacleToAServerWithoutVolumes() {
        guest("e2", new GuestDisk("web", "web.raw", Optional.empty()), DomainState.RUNNING);
        preflight.volumes("e1");

        assertThat(obstacles()).isEmpty();
    }

    @Test
    void aGuestThatIsOffIsNoObstacleBesideOneThatRuns() {
        report("e2", List.of(DISK_ON_E1), List.of(), List.of());
        preflight.machines("e2", machine("web", DomainState.SHUT_OFF), machine("db", DomainState.RUNNING));

        assertThat(obstacles()).isEmpty();
    }

    @Test
    void aNodeThatReachesAnotherNodesVolumeThroughTheServerBlocks() {
        client("e1", "10.0.0.2", "c");

        assertThat(obstacles()).containsExactly(blocks("e1", NodeStopCode.NODE_USES_STORAGE, "e2", "e1", "vp1/c"));
    }

    @Test
    void anOutsideClientAtTheServerIsLeftToTheFindingsOfItsVPool() {
        client("e1", "192.0.2.7", "a");

        assertThat(obstacles()).isEmpty();
    }

    @Test
    void aMetadataSlaveWhoseVolumedriverIsDownDoesNotCount() {
        report("e2", List.of(), List.of(), List.of("10.0.0.1", "10.0.0.3"));
        VolumeDependencies address = new VolumeDependencies(List.of(), Map.of(), Set.of("10.0.0.3"));
        preflight.volumes.put(
                at("m1"),
                read(new VolumeReport(
                        Set.of("vp2"), List.of(), List.of(), List.of(), Set.of(), Map.of(), Map.of(), address)));

        assertWarnsOf(NodeStopCode.METADATA_WITHOUT_SLAVE);
    }

    @Test
    void anotherNodeThatCannotListItsVolumesBlocks() {
        preflight.volumes.put(at("e2"), unreachable());

        assertThat(obstacles())
                .extracting(Finding::severity, Finding::code)
                .containsExactly(tuple(FindingSeverity.BLOCKS, NodeStopCode.SECOND_COPY_UNKNOWN.id()));
    }

    @Test
    void aMissingSecondCopyNamesTheErrorAndTheOtherSilentNodes() {
        OptionalLong noSize = OptionalLong.empty();
        preflight.volumes(
                "e2",
                new Volume(
                        "vp1",
                        "b",
                        Optional.of("vp1id-e2"),
                        VolumeState.ERROR,
                        "",
                        noSize,
                        noSize,
                        List.of(),
                        Optional.of("cache full")));
        preflight.readings.put(at("e1"), unreachable());
        preflight.readings.put(at("m3"), unreachable());

        assertThat(obstacles())
                .contains(blocks("e1", NodeStopCode.NO_SECOND_COPY_OWNERS_SILENT, "vp1/b (error: cache full)", "m3"));
    }

    @Test
    void anUnreadableListOfArakoonMembersBlocksUnlessAnotherMasterHasOne() {
        preflight.nodes.get("m1").unreadable = Map.of("ovs-arakoon-ovsdb", "cut off");
        assertThat(obstacles()).containsExactly(blocks("m1", ShutdownCode.ARAKOON_UNREAD, "cut off"));

        preflight.nodes.get("m2").frameworkConfiguration =
                new FrameworkConfiguration(Map.of("ovsdb", List.of(new ArakoonPeer("id-m2", ""))), Set.of());
        assertThat(obstacles()).isEmpty();
    }

    @Test
    void aServerWithDisksDoesNotWaitForItself() {
        preflight.disks.put(at("b1"), Map.of("asd1", MountStatus.MOUNTED));
        preflight.disks.put(at("b2"), Map.of("asd2", MountStatus.MOUNTED));
        preflight.readings.put(at("b1"), unreachable());

        assertThat(NodeStopObstacles.find(preflight.build(), at("b1"), ALLOWED, Set.of()))
                .extracting(Finding::code)
                .containsExactly(NodeStopCode.QUORUM_KEPT.id());
    }
}
