package io.quiesce.stacks.openvstorage.node;

import static io.quiesce.stacks.openvstorage.node.Fixtures.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.node.Fixtures.NodeBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ExpectedServicesTest {

    private static final List<String> POOLS = List.of("vp1", "vp2");

    private final NodeBuilder node = node("M1");

    ExpectedServicesTest() {
        node.vpools = Map.of("vp1", MountStatus.NOT_MOUNTED, "vp2", MountStatus.NOT_MOUNTED);
    }

    private List<String> expected(String... backends) {
        return ExpectedServices.listFor(node.build(), POOLS, Set.of(backends), node.frameworkConfiguration);
    }

    @Test
    void anOldMasterNeedsTheWholeFrameworkInstalledOrNot() {
        assertThat(expected())
                .containsExactly(
                        "memcached",
                        "nginx",
                        "rabbitmq-server",
                        "ovs-arakoon-ovsdb",
                        "ovs-arakoon-voldrv",
                        "ovs-watcher-framework",
                        "ovs-scheduled-tasks",
                        "ovs-snmp",
                        "ovs-volumerouter-consumer",
                        "ovs-webapp-api",
                        "ovs-workers");
    }

    @Test
    void aMasterWithAConfigurationStoreNeedsTheStoreAndNoSnmp() {
        node.era = ReleaseEra.CONFIG_STORE;

        assertThat(expected())
                .contains("ovs-arakoon-config", "ovs-watcher-config")
                .doesNotContain("ovs-snmp");
    }

    @Test
    void anEarlyReleaseHasEtcdInPlaceOfTheStoresArakoon() {
        node.era = ReleaseEra.CONFIG_STORE;
        node.services("ovs-etcd-config");

        assertThat(expected()).contains("ovs-etcd-config").doesNotContain("ovs-arakoon-config", "ovs-watcher-config");
    }

    @Test
    void anExtraNeedsNeitherArakoonNorTheDaemonsOfMasters() {
        node.role(OpenVStorage.EXTRA);

        assertThat(expected("be1")).containsExactly("ovs-watcher-framework", "ovs-workers");

        node.era = ReleaseEra.CONFIG_STORE;
        assertThat(expected("be1")).containsExactly("ovs-watcher-config", "ovs-watcher-framework", "ovs-workers");
    }

    @Test
    void whatOnlySomeReleasesHaveIsNeededWhereItIsInstalled() {
        node.role(OpenVStorage.EXTRA).services("ovs-volumerouter-consumer", "ovs-support-agent");

        assertThat(expected()).contains("ovs-volumerouter-consumer", "ovs-support-agent");
    }

    @Test
    void theConfigurationSaysWhichMembersOfArakoonAMasterHas() {
        ArakoonPeer here = new ArakoonPeer("M1", "10.0.0.1");
        ArakoonPeer elsewhere = new ArakoonPeer("M9", "10.0.0.9");
        node.frameworkConfiguration = new FrameworkConfiguration(
                Map.of("my-db", List.of(here, elsewhere), "voldrv", List.of(elsewhere)), Set.of("rabbitmq-server"));

        assertThat(expected("be1"))
                .contains("ovs-arakoon-my-db", "memcached")
                .doesNotContain("ovs-arakoon-voldrv", "ovs-arakoon-ovsdb", "ovs-arakoon-be1-nsm_0", "rabbitmq-server");
    }

    @Test
    void eachVPoolThatIsServedNeedsItsThreeServices() {
        node.role(OpenVStorage.EXTRA).services("ovs-volumedriver_vp1");

        assertThat(expected())
                .contains("ovs-watcher-volumedriver", "ovs-volumedriver_vp1", "ovs-dtl_vp1")
                .noneMatch(s -> s.contains("vp2"));
    }

    @Test
    void proxiesAreNumberedInTheLaterEra() {
        node.era = ReleaseEra.CONFIG_STORE;
        node.services("ovs-volumedriver_vp1");

        node.services("ovs-albaproxy_vp1_0", "ovs-albaproxy_vp1_1");
        assertThat(expected())
                .contains("ovs-albaproxy_vp1_0", "ovs-albaproxy_vp1_1")
                .doesNotContain("ovs-albaproxy_vp1");
    }

    @Test
    void aProxyWithoutANumberDoesInTheLaterEraToo() {
        node.era = ReleaseEra.CONFIG_STORE;
        node.services("ovs-volumedriver_vp1", "ovs-albaproxy_vp1");

        assertThat(expected()).contains("ovs-albaproxy_vp1").doesNotContain("ovs-albaproxy_vp1_0");
    }

    @Test
    void theProxyOfAPoolWhoseNameEndsInANumberIsNotTakenForAnothers() {
        node.services("ovs-volumedriver_vp", "ovs-albaproxy_vp_1");

        assertThat(ExpectedServices.listFor(
                        node.build(), List.of("vp", "vp_1"), Set.of(), FrameworkConfiguration.UNKNOWN))
                .contains("ovs-albaproxy_vp_1", "ovs-volumedriver_vp", "ovs-volumedriver_vp_1");
    }

    @Test
    void aVolumedriverThatIsGoneIsMissedByWhatIsLeftOfItsPool() {
        node.services("ovs-dtl_vp1");
        assertThat(expected()).contains("ovs-volumedriver_vp1");
        assertThat(ExpectedServices.servedVPools(node.build(), POOLS)).containsExactly("vp1");

        node.services.clear();
        node.vpools = Map.of("vp1", MountStatus.NOT_MOUNTED, "vp2", MountStatus.STALE);
        assertThat(expected()).contains("ovs-volumedriver_vp2").doesNotContain("ovs-volumedriver_vp1");
    }

    @Test
    void everyMasterNeedsTheArakoonsOfABackendThatAnotherMasterHas() {
        Set<String> backends = ExpectedServices.backends(List.of(
                node("M2").services("ovs-arakoon-be1-abm", "ovs-arakoon-ovsdb").build(),
                node("M3").services("ovs-alba-maintenance_be-2").build()));
        assertThat(backends).containsExactlyInAnyOrder("be1", "be-2");

        assertThat(expected("be1"))
                .contains(
                        "ovs-arakoon-be1-abm",
                        "ovs-arakoon-be1-nsm_0",
                        "ovs-alba-maintenance_be1",
                        "ovs-alba-rebalancer_be1");
        node.era = ReleaseEra.CONFIG_STORE;
        assertThat(expected("be1"))
                .contains("ovs-arakoon-be1-abm", "ovs-arakoon-be1-nsm_0")
                .doesNotContain("ovs-alba-maintenance_be1", "ovs-alba-rebalancer_be1");
    }

    @Test
    void aBackendNodeNeedsItsManagerAndEveryAsdThatIsInstalled() {
        node.role(OpenVStorage.BACKEND).services("alba-asd-x1", "alba-asd-x2");
        assertThat(expected("be1")).containsExactly("alba-asd-x1", "alba-asd-x2", "alba-asdmanager");

        node.era = ReleaseEra.CONFIG_STORE;
        assertThat(expected("be1")).containsExactly("alba-asd-x1", "alba-asd-x2", "asd-manager", "asd-watcher");
    }

    @Test
    void theAsdsOfAHyperConvergedMasterBelongToo() {
        node.services("alba-asd-x1", "alba-asdmanager");

        assertThat(expected()).contains("alba-asd-x1", "alba-asdmanager", "ovs-workers");
    }

    @Test
    void optionalAndForeignServicesAreNotMissed() {
        node.services("ovs-openstack-events-consumer", "ovs-something-else");

        assertThat(expected()).doesNotContain("ovs-openstack-events-consumer", "ovs-something-else");
    }

    @Test
    void aNodeOfUnknownRoleNeedsWhatIsInstalled() {
        node.role = Optional.empty();
        node.services("ovs-arakoon-x", "ovs-workers", "ovs-something-else");

        assertThat(expected("be1")).containsExactly("ovs-arakoon-x", "ovs-workers");
    }
}
