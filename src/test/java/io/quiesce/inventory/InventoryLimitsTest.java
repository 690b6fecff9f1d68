package io.quiesce.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.yaml.InvalidInventoryException;
import io.quiesce.inventory.yaml.InventoryFault;
import io.quiesce.inventory.yaml.InventoryFolder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InventoryLimitsTest extends InventoryFolder {

    private static String clusterOf(int nodes) {
        return IntStream.range(0, nodes)
                .mapToObj(i -> "        - { name: n%d, address: 127.1.%d.%d, roles: [member] }\n"
                        .formatted(i, i / 250, 1 + i % 250))
                .collect(Collectors.joining("", "    - name: big\n      stack: vxvm\n      nodes:\n", ""));
    }

    @Test
    void readsAsManyNodesAsTheLimit() {
        assertThat(read("quiesce:\n  clusters:\n" + clusterOf(20_000))
                        .require("big")
                        .nodes())
                .hasSize(20_000);
    }

    @Test
    void countsTheNodesOfAllClustersTogether() {
        InventoryFault fault = onlyFault(ONE_NODE + clusterOf(20_000));

        assertThat(fault.value()).isEqualTo("more than 20,000 nodes");
        assertThat(fault.expected()).contains("divide the clusters");
    }

    @Test
    void refusesALargeFileByItsSize() {
        InventoryFault fault = onlyFault(ONE_NODE + "# a comment\n".repeat(400_000));

        assertThat(fault.value()).isEqualTo("larger than 4 MiB");
        assertThat(fault.expected()).contains("divide the clusters").doesNotContain("alias");
    }

    @Test
    void refusesDeepNesting() {
        assertThat(onlyFault("quiesce: " + "[".repeat(100_000)).value()).isEqualTo("more than 50 levels of nesting");
    }

    @Test
    void refusesTooManyAliases() {
        assertThat(onlyFault("- &a x\n" + "- *a\n".repeat(100_001)).value()).isEqualTo("more than 100,000 aliases");
    }

    @Test
    void refusesAFewAliasesThatStandForTooMuch() {
        String doubling = IntStream.range(1, 40)
                .mapToObj(i -> "a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1))
                .collect(Collectors.joining("", "a0: &a0 x\n", ""));

        assertThat(onlyFault(doubling).value()).startsWith("more than 500,000 keys and values");
    }

    @Test
    void refusesAnEndlessWordOrComment() {
        String endless = "x".repeat(3_000_000);

        assertThat(onlyFault("quiesce: " + endless).value()).startsWith("more than 100,000 characters");
        assertThat(onlyFault(ONE_NODE + "# " + endless).line()).hasValue(7);
    }

    @Test
    void aLongListOfFaultsIsCutAndSaysSo() {
        InvalidInventoryException faults = refused(ONE_NODE + "        - x\n".repeat(1_200));

        assertThat(faults.getMessage())
                .contains("has 1200 errors")
                .endsWith("and 200 more")
                .hasLineCount(1_002);
    }
}
