package io.quiesce.inventory.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InventorySilenceTest {

    private static Cluster read(String ofCluster, String ofNode) {
        String text = """
                quiesce:
                  ssh: { user: root, identity: key, known-hosts: hosts }
                  clusters:
                    - name: web
                      stack: hosts
                      facts: { zone: [eu.1, us] }
                      %s
                      nodes:
                        - { name: web-1, address: 192.0.2.1 }
                        - { name: web-2, address: "2001:db8::2", %s }
                """.formatted(ofCluster, ofNode);
        return InventoryFile.parse(text, Path.of("inventory.yml"), List.of(), Path.of("/"))
                .require("web");
    }

    @Test
    void theDefaultMatchesTheInstanceByNameOrAddress() {
        List<Pattern> instance = read("", "").nodes().stream()
                .map(node -> Pattern.compile(node.silence().get("instance")))
                .toList();

        assertThat(instance.get(0).asMatchPredicate())
                .accepts("web-1", "web-1:9100", "192.0.2.1:9100")
                .rejects("web-10:9100", "192.0.2.11", "192x0.2.1", "");
        assertThat(instance.get(1).asMatchPredicate()).accepts("[2001:db8::2]:9100");
    }

    @Test
    void theClusterChangesTheMatchersAndANodeReplacesThem() {
        Cluster cluster = read("silence: { host: '{{node}}\\.example\\.org', zone: '{{zone}}' }", "silence: none");

        assertThat(cluster.nodes())
                .map(Node::silence)
                .containsExactly(Map.of("host", "(web-1)\\.example\\.org", "zone", "(eu\\.1|us)"), Map.of());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{ instance: '.*' }       | does not match an empty label",
                "{ instance: '(' }        | a regular expression",
                "{ instance: '{{rack}}' } | which rack is not",
                "{ a-b: x }               | a label of letters",
                "off                      | none, or a map"
            })
    void refusesWhatCouldSilenceOtherHosts(String value, String words) {
        assertThatThrownBy(() -> read("silence: " + value, ""))
                .isInstanceOf(InvalidInventoryException.class)
                .message()
                .containsOnlyOnce(words);
    }
}
