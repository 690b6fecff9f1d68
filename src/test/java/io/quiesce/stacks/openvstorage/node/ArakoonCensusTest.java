package io.quiesce.stacks.openvstorage.node;

import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.led;
import static io.quiesce.stacks.openvstorage.node.Fixtures.node;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.unreachable;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.stacks.openvstorage.node.MemberState.PaxosStanding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArakoonCensusTest {

    private final Map<String, Fixtures.NodeBuilder> nodes = new HashMap<>();
    private final Map<Target, Reading<NodeFacts>> readings = new HashMap<>();
    private final Map<Target, Reading<Map<String, MemberState>>> answers = new HashMap<>();
    private Cluster inventory = Fixtures.cluster();

    @BeforeEach
    void threeMastersInStep() {
        for (String name : List.of("m1", "m2", "m3")) {
            nodes.put(name, node(name).services("ovs-arakoon-ovsdb", "ovs-arakoon-voldrv"));
            answers.put(at(name), read(Map.of("ovsdb", led(name, "m1"), "voldrv", led(name, "m2"))));
        }
        for (String name : List.of("e1", "e2")) {
            nodes.put(name, node(name).role(OpenVStorage.EXTRA));
        }
    }

    private List<ArakoonCluster> clusters() {
        Map<Target, Reading<NodeFacts>> all = new HashMap<>();
        nodes.forEach((name, node) -> all.put(at(name), read(node.build())));
        all.putAll(readings);
        return ArakoonCensus.count(inventory, all, answers);
    }

    private ArakoonCluster cluster(String name) {
        return clusters().stream()
                .filter(c -> c.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void reportsState(String node, MemberState state) {
        answers.put(at(node), read(Map.of("ovsdb", state, "voldrv", state)));
    }

    private String trouble(String node) {
        return cluster("ovsdb").members().stream()
                .filter(m -> m.node().equals(node))
                .findFirst()
                .flatMap(ArakoonMember::trouble)
                .orElse("healthy");
    }

    private List<String> members(String cluster) {
        return cluster(cluster).members().stream().map(ArakoonMember::node).toList();
    }

    private void stopOvsdb(String node) {
        nodes.get(node).service("ovs-arakoon-ovsdb", "stop/waiting");
    }

    @Test
    void allMembersThatLeadOrFollowAreHealthy() {
        assertThat(clusters()).extracting(ArakoonCluster::name).containsExactly("ovsdb", "voldrv");
        assertThat(cluster("ovsdb").master()).contains("m1");
        assertThat(cluster("voldrv").master()).contains("m2");
        assertThat(quorumOf("ovsdb")).isEqualTo(new Quorum(3, 3));
    }

    @Test
    void onlyAMemberThatLeavesLowersTheCount() {
        assertThat(cluster("ovsdb").quorumWithout("m2")).isEqualTo(new Quorum(3, 2));
        assertThat(cluster("ovsdb").quorumWithout("e1")).isEqualTo(new Quorum(3, 3));
    }

    @Test
    void aMasterThatDoesNotAnswerIsAnUnhealthyMemberOfEveryCluster() {
        nodes.get("m1").services("ovs-arakoon-be1-abm");
        answers.put(at("m1"), read(Map.of("be1-abm", Fixtures.LEADS)));
        readings.put(at("m3"), unreachable());

        assertThat(members("be1-abm")).containsExactly("m1", "m3");
        assertThat(trouble("m3")).contains("does not answer", "no route");
    }

    @Test
    void aMasterThatWasNotAskedIsAnUnhealthyMember() {
        nodes.remove("m3");

        assertThat(trouble("m3")).contains("was not queried");
        assertThat(quorumOf("ovsdb")).isEqualTo(new Quorum(3, 2));
    }

    @Test
    void anExtraThatDoesNotAnswerIsNoMember() {
        readings.put(at("e1"), unreachable());

        assertThat(cluster("ovsdb").members()).hasSize(3);
    }

    @Test
    void aMasterWithoutTheUnitStillBelongsToFrameworkClusters() {
        nodes.get("m2").services.removeIf(s -> s.name().equals("ovs-arakoon-ovsdb"));

        assertThat(cluster("ovsdb").members()).hasSize(3);
        assertThat(trouble("m2")).isEqualTo("has no unit ovs-arakoon-ovsdb");
    }

    private void configured(String cluster, String... ids) {
        List<ArakoonPeer> peers =
                Stream.of(ids).map(id -> new ArakoonPeer(id, "")).toList();
        nodes.values()
                .forEach(node ->
                        node.frameworkConfiguration = new FrameworkConfiguration(Map.of(cluster, peers), Set.of()));
    }

    @Test
    void theConfigurationSaysWhoBelongsToACluster() {
        configured("ovsdb", "m1", "m2");

        assertThat(members("ovsdb")).containsExactly("m1", "m2");
    }

    @Test
    void aClusterWithNoMemberInTheInventoryIsLeftOut() {
        configured("ovsdb", "x1", "x2", "x3");

        assertThat(clusters()).extracting(ArakoonCluster::name).containsExactly("voldrv");
    }

    @Test
    void anUnmatchedMemberIdIsAssignedToTheSilentMaster() {
        configured("ovsdb", "m1", "m2", "id of m3");
        readings.put(at("m3"), unreachable());

        assertThat(members("ovsdb")).containsExactly("m1", "m2", "m3");
        assertThat(trouble("m3")).contains("does not answer");
    }

    @Test
    void aMemberThatIsNotInTheInventoryIsNotHealthy() {
        configured("ovsdb", "m1", "m2", "x3");

        assertThat(trouble("x3")).isEqualTo("is on no node of the inventory, so it was not checked");
        assertThat(quorumOf("ovsdb")).isEqualTo(new Quorum(3, 2));
    }

    @Test
    void aClusterOfABackendHasOnlyTheMembersThatHaveItsUnit() {
        nodes.get("m1").services("ovs-arakoon-be1-abm");
        nodes.get("m2").services("ovs-arakoon-be1-abm");

        assertThat(members("be1-abm")).containsExactly("m1", "m2");
    }

    @Test
    void aUnitThatDoesNotRunIsNotHealthyWhateverItsNodeSays() {
        stopOvsdb("m2");

        assertThat(trouble("m2")).isEqualTo("its unit is stop/waiting");
        assertThat(cluster("ovsdb").master()).contains("m1");
    }

    @Test
    void aMemberThatIsCatchingUpIsNotHealthy() {
        reportsState("m3", Fixtures.CATCHES_UP);

        assertThat(trouble("m3")).isEqualTo("is still catching up with the master (Slave_discovered_other_master)");
        assertThat(quorumOf("ovsdb")).isEqualTo(new Quorum(3, 2));
        assertThat(cluster("ovsdb").quorumWithout("m2").holds()).isFalse();
    }

    @Test
    void aFollowerOfAStoppedMasterIsNotHealthy() {
        stopOvsdb("m1");

        assertThat(cluster("ovsdb").master()).isEmpty();
        assertThat(quorumOf("ovsdb")).isEqualTo(new Quorum(3, 0));
        assertThat(trouble("m2")).isEqualTo("follows a missing master");
        assertThat(quorumOf("voldrv")).isEqualTo(new Quorum(3, 3));
    }

    @Test
    void aFollowerOfAMasterThatQuiesceCannotReachIsHealthy() {
        readings.put(at("m1"), unreachable());

        assertThat(cluster("ovsdb").master()).contains("m1");
        assertThat(quorumOf("ovsdb")).isEqualTo(new Quorum(3, 2));
        assertThat(cluster("ovsdb").quorumWithout("m2").holds()).isFalse();
    }

    @Test
    void whereSeveralLeadNobodyIsHealthy() {
        reportsState("m3", Fixtures.LEADS);

        assertThat(cluster("ovsdb").master()).isEmpty();
        assertThat(trouble("m2")).isEqualTo("is one of several masters: m1, m3");
    }

    @Test
    void aMasterWithoutAMajorityLeadsNobody() {
        reportsState("m2", Fixtures.SEEKS);
        readings.put(at("m3"), unreachable());

        assertThat(cluster("ovsdb").master()).isEmpty();
        assertThat(quorumOf("ovsdb")).isEqualTo(new Quorum(3, 1));
        assertThat(trouble("m2")).isEqualTo("is looking for a master (Wait_for_promises)");
    }

    @Test
    void halfOfTheMembersAreNoMajority() {
        readings.put(at("m3"), unreachable());
        nodes.get("m1").services("ovs-arakoon-x");
        answers.put(at("m1"), read(Map.of("x", Fixtures.LEADS)));

        assertThat(cluster("x").members()).hasSize(2);
        assertThat(cluster("x").master()).isEmpty();
    }

    @Test
    void aMemberWithAnUnreadOrUnknownStateIsNotHealthy() {
        answers.put(at("m1"), unreachable());
        reportsState("m2", new MemberState(PaxosStanding.UNKNOWN, true, "exit code 1: what"));

        assertThat(trouble("m1")).contains("could not be queried", "no route");
        assertThat(trouble("m2")).isEqualTo("does not report its state: exit code 1: what");
    }

    @Test
    void aMemberThatOnlyKnowsTheMasterIsHealthyWithoutProof() {
        reportsState("m2", new MemberState(PaxosStanding.FOLLOWS, false, "id-m1"));

        assertThat(trouble("m2")).isEqualTo("healthy");
        assertThat(cluster("ovsdb").unproved()).containsExactly("m2");
    }

    @Test
    void aLeadersNameNeedNotBeANodeName() {
        for (String node : List.of("m1", "m2", "m3")) {
            reportsState(node, new MemberState(PaxosStanding.FOLLOWS, false, "pilot"));
        }

        assertThat(cluster("ovsdb").master()).contains("pilot");
        assertThat(quorumOf("ovsdb")).isEqualTo(new Quorum(3, 3));
    }

    @Test
    void theStoreHasAClusterOfItsOwnUnlessItIsEtcd() {
        nodes.get("m1").era = ReleaseEra.CONFIG_STORE;
        assertThat(clusters()).extracting(ArakoonCluster::name).containsExactly("config", "ovsdb", "voldrv");
        assertThat(cluster("config").members()).hasSize(3);

        nodes.get("m1").services("ovs-etcd-config");
        assertThat(clusters()).extracting(ArakoonCluster::name).containsExactly("ovsdb", "voldrv");
    }

    @Test
    void theNodesOwnWordDecidesWhoIsAMaster() {
        nodes.get("m3").role(OpenVStorage.EXTRA);
        nodes.get("m3").services.clear();
        nodes.get("e1").role(OpenVStorage.MASTER);

        assertThat(members("ovsdb")).containsExactly("m1", "m2", "e1");
    }

    @Test
    void withoutMastersThereAreNoClusters() {
        List.of("m1", "m2", "m3").forEach(m -> {
            nodes.get(m).role(OpenVStorage.EXTRA);
            nodes.get(m).services.clear();
        });

        assertThat(clusters()).isEmpty();
    }

    @Test
    void onlyAMasterShowsWhichStoreIsUsed() {
        nodes.get("e1").era = ReleaseEra.CONFIG_STORE;

        assertThat(clusters()).extracting(ArakoonCluster::name).containsExactly("ovsdb", "voldrv");
    }

    @Test
    void noClusterIsPresumedOnceTheConfigurationIsKnown() {
        nodes.get("m1").era = ReleaseEra.CONFIG_STORE;
        configured("ovsdb", "m1", "m2", "m3");

        assertThat(clusters()).extracting(ArakoonCluster::name).containsExactly("ovsdb", "voldrv");
    }

    /** The member x4 is not in the inventory. To drop it would turn two of four into a majority. */
    @ParameterizedTest
    @CsvSource({"m3, 10.0.0.3, m3", "e1, 10.0.0.3, e1", "e1, 127.0.0.1, x3"})
    void aSilentNodeIsKnownByItsAddressAndStandsForOneMember(String silent, String address, String member) {
        List<Node> moved = inventory.nodes().stream()
                .map(node ->
                        node.name().equals(silent) ? new Node(silent, address, 22, node.roles(), Fixtures.ssh()) : node)
                .toList();
        inventory = new Cluster("ovs", OpenVStorage.STACK, moved, List.of());
        List<ArakoonPeer> peers = List.of(
                new ArakoonPeer("m1", ""),
                new ArakoonPeer("m2", ""),
                new ArakoonPeer("x3", address),
                new ArakoonPeer("x4", "10.0.0.4"));
        nodes.get("m1").frameworkConfiguration = new FrameworkConfiguration(Map.of("ovsdb", peers), Set.of());
        readings.put(at(silent), unreachable());

        assertThat(members("ovsdb")).containsExactly("m1", "m2", member, "x4");
        assertThat(quorumOf("ovsdb")).isEqualTo(new Quorum(4, 2));
    }

    @Test
    void aMemberMayBeNamedAfterItsHost() {
        nodes.get("m3").hostname = "third";
        configured("ovsdb", "m1", "m2", "third");

        assertThat(members("ovsdb")).containsExactly("m1", "m2", "m3");
    }

    private Quorum quorumOf(String arakoon) {
        return cluster(arakoon).quorumWithout("no-member");
    }
}
