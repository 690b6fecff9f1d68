package io.quiesce.runbooks.forms;

import static io.quiesce.stacks.openvstorage.node.OpenVStorage.BACKEND;
import static io.quiesce.stacks.openvstorage.node.OpenVStorage.MASTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import io.quiesce.inventory.SshAccess;
import io.quiesce.runbooks.files.SizeCheck;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.support.SshLogins;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FormListsTest {

    private static final String FORM = """
            {"components":[{"key":"cluster","type":"select","values":[{"label":"x","value":"x"}],\
            "properties":{"quiesce":"clusters"}},{"key":"reason","type":"textarea"}]}""";

    private static final String NODES = """
            {"components":[{"key":"node","type":"select","valuesExpression":"=[]","properties":{"quiesce":"nodes"}}]}""";

    private final ObjectMapper json = new ObjectMapper();

    @Test
    void writesTheNamesOfTheInventoryIntoTheField() {
        assertThat(FormLists.fillIn(FORM, List.of(cluster("a"), cluster("b"))))
                .contains("{\"label\":\"a\",\"value\":\"a\"},{\"label\":\"b\",\"value\":\"b\"}")
                .doesNotContain("\"x\"");
    }

    @Test
    void choosesTheOnlyClusterBeforehand() {
        assertThat(FormLists.fillIn(FORM, List.of(cluster("a")))).contains("\"defaultValue\":\"a\"");
        assertThat(FormLists.fillIn(FORM, List.of(cluster("a"), cluster("b")))).doesNotContain("defaultValue");
    }

    @Test
    void offersTheNodesOfTheClusterThatIsChosen() throws Exception {
        String filled = FormLists.fillIn(NODES, List.of(cluster("a", "m1", "m2"), cluster("b", "n1")));

        assertThat(json.readTree(filled).at("/components/0/valuesExpression").asText())
                .isEqualTo("=if cluster = \"a\" then [{\"label\": \"m1\", \"value\": \"m1\"},"
                        + " {\"label\": \"m2\", \"value\": \"m2\"}] else if cluster = \"b\" then"
                        + " [{\"label\": \"n1\", \"value\": \"n1\"}] else []");
    }

    @Test
    void theNodesOfALargeClusterStayWithinTheLimitsOfADeployment() {
        String[] names = IntStream.range(0, 1_000).mapToObj(i -> "host-" + i).toArray(String[]::new);
        String filled = FormLists.fillIn(NODES, List.of(cluster("a", names)));

        assertThat(filled).contains("host-999");
        assertThatNoException().isThrownBy(() -> SizeCheck.ofDeployment().addContent("start.form", filled));
    }

    @Test
    void leavesAFormWithoutSuchAFieldAsItIs() {
        String other = "{ \"components\": [] }";

        assertThat(FormLists.fillIn(other, List.of(cluster("a")))).isSameAs(other);
    }

    @Test
    void leaveAnUnreadableFormToTheRules() {
        assertThat(FormLists.fillIn("<form/>", List.of(cluster("a")))).isEqualTo("<form/>");
    }

    @Test
    void offersABackendNodeOnlyIfItHasAnotherRole() {
        Cluster withBackend =
                cluster("a", List.of(node("m1", MASTER), node("b1", BACKEND), node("both", BACKEND, MASTER)));

        assertThat(FormLists.fillIn(NODES, List.of(withBackend)))
                .contains("m1", "both")
                .doesNotContain("b1");
    }

    private static Cluster cluster(String name, String... masters) {
        return cluster(
                name, Stream.of(masters).map(master -> node(master, MASTER)).toList());
    }

    private static Cluster cluster(String name, List<Node> nodes) {
        return new Cluster(name, OpenVStorage.STACK, nodes, List.of());
    }

    private static Node node(String name, Role... roles) {
        SshAccess ssh = SshLogins.withKey(
                "root", Path.of("id"), Path.of("known_hosts"), Duration.ofSeconds(10), Optional.empty(), false);
        return new Node(name, "127.0.0.1", 22, Set.of(roles), ssh);
    }
}
