package io.quiesce.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.NodeSelector.NodeSelection;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.support.SshLogins;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSelectorTest {

    private static final Cluster OVS = new Cluster(
            "ovs",
            OpenVStorage.STACK,
            List.of(
                    node("ovs-m1", OpenVStorage.MASTER),
                    node("ovs-m2", OpenVStorage.MASTER),
                    node("ovs-e1", OpenVStorage.EXTRA, OpenVStorage.BACKEND),
                    node("ovs-b1", OpenVStorage.BACKEND)),
            List.of());

    private static final Cluster VX =
            new Cluster("vx", Vxvm.STACK, List.of(node("vx1", Vxvm.MEMBER), node("vx2", Vxvm.MEMBER)), List.of());

    @Test
    void allIsEveryNodeInTheOrderOfTheInventory() {
        assertThat(selected("all", OVS)).containsExactly("ovs-m1", "ovs-m2", "ovs-e1", "ovs-b1");
    }

    @Test
    void aRoleIsEveryNodeThatHasIt() {
        assertThat(selected("master", OVS)).containsExactly("ovs-m1", "ovs-m2");
        assertThat(selected("backend", OVS)).containsExactly("ovs-e1", "ovs-b1");
        assertThat(selected("extra", OVS)).containsExactly("ovs-e1");
        assertThat(selected("member", VX)).containsExactly("vx1", "vx2");
    }

    @Test
    void namesAreTakenInTheOrderInWhichTheyAreGiven() {
        assertThat(selected("ovs-b1,ovs-m1", OVS)).containsExactly("ovs-b1", "ovs-m1");
    }

    @Test
    void anOptionalRoleMayMatchNoNodeButTheWholeSelectorMayNot() {
        assertThat(selected("master, optional.gateway, optional.extra", OVS))
                .containsExactly("ovs-m1", "ovs-m2", "ovs-e1");
        assertThat(refused("optional.gateway", OVS)).contains("optional.gateway");
    }

    @Test
    void oneNameIsEnough() {
        assertThat(selected("ovs-m2", OVS)).containsExactly("ovs-m2");
    }

    @Test
    void nodeIsTheOneThatTheRunIsAbout() {
        assertThat(selected("node", OVS, Optional.of("ovs-e1"))).containsExactly("ovs-e1");
        assertThat(selected(" node ", VX, Optional.of("vx2"))).containsExactly("vx2");
        assertThat(selected("all", OVS, Optional.of("ovs-e1"))).hasSize(4);
    }

    @Test
    void aRunOnAWholeClusterIsAboutNoNode() {
        assertThat(refused("node", OVS))
                .isEqualTo("The run targets the whole cluster 'ovs', so 'node' selects nothing.");
    }

    @Test
    void theNodeOfTheRunMayHaveLeftTheInventory() {
        assertThat(refused("node", VX, Optional.of("vx3"))).startsWith("The cluster 'vx' has no node 'vx3'");
    }

    @Test
    void blanksAroundWordsDoNotCount() {
        assertThat(selected("  ovs-m1 ,\tovs-m2 ", OVS)).containsExactly("ovs-m1", "ovs-m2");
        assertThat(selected(" all ", OVS)).hasSize(4);
    }

    @Test
    void aNodeThatIsNamedTwiceIsMeantOnce() {
        assertThat(selected("ovs-m1,ovs-m1", OVS)).containsExactly("ovs-m1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "\n"})
    void refusesAnEmptySelector(String nothing) {
        assertThat(refused(nothing, OVS))
                .isEqualTo("No nodes are given, expected 'all', 'node' (the run's target node), a role such as"
                        + " master, or several roles and names separated by commas.");
    }

    @ParameterizedTest
    @ValueSource(strings = {",", "ovs-m1,", ",ovs-m1", "ovs-m1,,ovs-m2"})
    void aMissingNameIsNotPassedOver(String text) {
        assertThat(refused(text, OVS)).startsWith("A name is missing between the commas of '" + text + "', expected");
    }

    @Test
    void anUnknownNameIsRefusedWithThoseThatThereAre() {
        assertThat(refused("ovs-m1,database", OVS))
                .isEqualTo("The cluster 'ovs' has no node 'database'; it has ovs-b1, ovs-e1, ovs-m1, ovs-m2.");
    }

    @Test
    void suggestsACorrectionForAMisspeltSelector() {
        assertThat(refused("masters", OVS)).contains("no node 'masters' (did you mean 'master'?)");
        assertThat(refused("ovs_e1", OVS)).contains("did you mean 'ovs-e1'?");
        assertThat(refused("ALL", OVS)).contains("did you mean 'all'?");
    }

    @Test
    void aRoleThatNobodyHasSelectsNobody() {
        Cluster masters = new Cluster("ovs", OpenVStorage.STACK, List.of(node("m1", OpenVStorage.MASTER)), List.of());

        assertThat(refused("extra", masters)).isEqualTo("The cluster 'ovs' has no node with the role 'extra'.");
        assertThat(refused("member", masters)).isEqualTo("The cluster 'ovs' has no node 'member'; it has m1.");
    }

    @Test
    void rolesAndNamesMayBeMixedAndEachNodeIsMeantOnce() {
        assertThat(selected("ovs-m2, master, backend", OVS)).containsExactly("ovs-m2", "ovs-m1", "ovs-e1", "ovs-b1");
    }

    @Test
    void allAndTheNodeOfTheRunStandAlone() {
        assertThat(refused("all,ovs-b1", OVS)).contains("has no node 'all'");
        assertThat(refused("node,ovs-b1", OVS, Optional.of("ovs-m1"))).contains("has no node 'node'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"all", "node", "master"})
    void aWordThatIsAlsoTheNameOfANodeIsNotGuessedAt(String word) {
        Cluster cluster = new Cluster(
                "ovs",
                OpenVStorage.STACK,
                List.of(node(word, OpenVStorage.MASTER), node("m2", OpenVStorage.MASTER)),
                List.of());

        assertThat(refused(word, cluster, Optional.of("m2")))
                .isEqualTo("'%1$s' is both a selector and the name of a node in the cluster 'ovs'. Rename the"
                                .formatted(word)
                        + " node in the inventory, or write '%1$s,%1$s' to select only that node.".formatted(word));
        assertThat(selected(word + "," + word, cluster)).containsExactly(word);
        assertThat(selected("m2," + word, cluster)).containsExactly("m2", word);
    }

    @Test
    void aClusterWithoutNodesHasNothingToSelect() {
        Cluster empty = new Cluster("empty", Vxvm.STACK, List.of(), List.of());

        assertThat(refused("all", empty)).isEqualTo("The cluster 'empty' has no nodes.");
    }

    @Test
    void aDiagramMayMeanAnyClusterOfTheInventory() {
        assertThat(NodeSelector.refusal("vx2", List.of(OVS, VX))).isEmpty();
        assertThat(NodeSelector.refusal("member", List.of(OVS, VX))).isEmpty();
        assertThat(NodeSelector.refusal("vx2,ovs-m1", List.of(OVS, VX)))
                .contains("The cluster 'ovs' has no node 'vx2'; it has ovs-b1, ovs-e1, ovs-m1, ovs-m2."
                        + " The cluster 'vx' has no node 'ovs-m1'; it has vx1, vx2.");
        assertThat(NodeSelector.refusal("", List.of(OVS, VX))).get().asString().doesNotContain("commas. No nodes");
        assertThat(NodeSelector.refusal("all", List.of())).contains("There is no cluster.");
    }

    private static List<String> selected(String text, Cluster cluster) {
        return selected(text, cluster, Optional.empty());
    }

    private static List<String> selected(String text, Cluster cluster, Optional<String> node) {
        assertThat(NodeSelector.select(text, cluster, node)).isInstanceOf(NodeSelection.Selected.class);
        return ((NodeSelection.Selected) NodeSelector.select(text, cluster, node))
                .nodes().stream().map(Node::name).toList();
    }

    private static String refused(String text, Cluster cluster) {
        return refused(text, cluster, Optional.empty());
    }

    private static String refused(String text, Cluster cluster, Optional<String> node) {
        assertThat(NodeSelector.select(text, cluster, node)).isInstanceOf(NodeSelection.BadSelector.class);
        return ((NodeSelection.BadSelector) NodeSelector.select(text, cluster, node)).why();
    }

    private static Node node(String name, Role... roles) {
        SshAccess ssh = SshLogins.withKey(
                "root", Path.of("id"), Path.of("known"), Duration.ofSeconds(1), Optional.empty(), false);
        return new Node(name, "127.0.0.1", 22, Set.copyOf(Arrays.asList(roles)), ssh);
    }
}
