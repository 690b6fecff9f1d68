package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.core.facts.Finding.needsConsent;
import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.openvstorage.node.Fixtures.PreflightBuilder;
import io.quiesce.stacks.openvstorage.vms.DomainState;
import io.quiesce.stacks.openvstorage.vms.GuestDisk;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.volumes.EdgeClient;
import io.quiesce.stacks.openvstorage.volumes.VolumeDependencies;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node e1 goes down. Its address is 10.0.0.1. */
class ClientsTest {
    private static final String OWN = "10.0.0.1";

    private final PreflightBuilder preflight = new PreflightBuilder();

    private List<Finding> find(Set<String> known) {
        return new Clients(preflight.build(), known).find(List.of(at("e1")));
    }

    /** The guest {@code db} of each node has the volume {@code vp1/db}. */
    private void serves(String node, Map<String, String> unread, EdgeClient... clients) {
        VolumeDependencies dependencies = new VolumeDependencies(
                List.of(new VolumeDependencies.GuestDisk("db", "/mnt/vp1/db.raw", Optional.of("vp1/db"))),
                Map.of(),
                node.equals("e1") ? Set.of(OWN) : Set.of());
        preflight.volumes.put(
                at(node),
                read(new VolumeReport(
                        Set.of("vp1"),
                        List.of(),
                        List.of(),
                        List.of(clients),
                        Set.of(),
                        unread,
                        Map.of(),
                        dependencies)));
    }

    private static VirtualMachine guest(DomainState state, GuestDisk... disks) {
        return new VirtualMachine(
                "db", Optional.empty(), state, false, false, false, Optional.of(List.of(disks)), false);
    }

    @ParameterizedTest
    @CsvSource({"db, RUNNING, false", "db, SHUT_OFF, true", "lun, RUNNING, true", "'', RUNNING, false"})
    void aClientOnTheNodeIsNamedUnlessItIsItsGuestOrHasNoVolumeOpen(String volume, DomainState state, boolean isNamed) {
        serves("e1", Map.of());
        serves("m1", Map.of(), new EdgeClient("vp1", OWN, volume), new EdgeClient("vp1", "127.0.0.1", "other"));
        preflight.machines("e1", guest(state));

        assertThat(find(Set.of()))
                .isEqualTo(isNamed ? List.of(needsConsent("e1", VPoolCode.LOCAL_CLIENTS, "vp1/" + volume)) : List.of());
    }

    @ParameterizedTest
    @CsvSource({"/mnt/vp1/db.raw, 10.0.0.2, false", "/mnt/vp1/db.raw, '', true", "pool/db, rbd, true"})
    void anNfsMountOnTheNodeIsNamedUnlessAGuestHasADiskOnNfs(String source, String server, boolean isNamed) {
        serves("e1", Map.of());
        preflight.machines.put(at("m1"), read(new MachineListing(true, List.of(), read(Set.of(OWN)))));
        preflight.machines("e1", guest(DomainState.RUNNING, new GuestDisk(source, GuestDisk.Access.EXCLUSIVE, server)));

        assertThat(find(Set.of()))
                .isEqualTo(isNamed ? List.of(needsConsent("e1", VPoolCode.LOCAL_CLIENTS, "NFS")) : List.of());
    }

    @Test
    void acceptingTheFindingsCoversTheirClientsAndNoOthers() {
        EdgeClient outside = new EdgeClient("vp1", "10.0.0.7", "a");
        EdgeClient local = new EdgeClient("vp1", OWN, "lun");
        serves("e1", Map.of("vp2", "refused"), outside, local);
        preflight.machines.put(at("e1"), read(new MachineListing(true, List.of(), unreachable())));
        Set<String> known = Clients.keys(find(Set.of()));

        assertThat(known).containsExactly("10.0.0.7", "e1 NFS", "e1 clients of vp2", "e1 vp1/lun");
        assertThat(find(known)).isEmpty();

        serves(
                "e1",
                Map.of(),
                outside,
                local,
                new EdgeClient("vp1", "10.0.0.8", "a"),
                new EdgeClient("vp1", OWN, "new"));

        assertThat(find(known))
                .containsExactly(
                        needsConsent("e1", VPoolCode.OUTSIDE_CLIENTS, "10.0.0.8 (vp1/a)")
                                .withKind("clients [10.0.0.8]"),
                        needsConsent("e1", VPoolCode.LOCAL_CLIENTS, "vp1/new"));
    }

    @Test
    void otherFindingsAcceptNoClient() {
        assertThat(Clients.keys(List.of(Finding.informs("vp1", VPoolCode.TOO_OLD_TO_LIST_CLIENTS))))
                .isEmpty();
    }
}
