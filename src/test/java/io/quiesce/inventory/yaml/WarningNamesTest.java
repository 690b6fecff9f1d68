package io.quiesce.inventory.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.Tolerance;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarningNamesTest extends InventoryFolder {

    private static String with(String keys) {
        return ONE_NODE
                + "    - { name: apps, stack: hosts, %s, nodes: [{ name: a, address: 10.0.0.1 }] }\n".formatted(keys);
    }

    @Test
    void aClusterAddsNamesAndTakesOthersAway() {
        Tolerance tolerance = read(with("tolerated: [POOL_NEAR_FULL], not-tolerated: [misplaced PGs]"))
                .require("apps")
                .tolerance();

        assertThat(tolerance.appliedTo(List.of("misplaced PGs", "PG_NOT_SCRUBBED")))
                .containsExactly("PG_NOT_SCRUBBED", "POOL_NEAR_FULL");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tolerated: SLOW_OPS                   | tolerated     | a list of names
            tolerated: ["*"]                      | tolerated[0]  | the name of a warning
            tolerated: [PG_DAMAGED (HEALTH_ERR)]  | tolerated[0]  | the name of a warning
            tolerated: [A], not-tolerated: [B, A] | not-tolerated | one of the two lists
            """)
    void aFaultNamesItsPlaceAndWhatWasExpected(String keys, String path, String expected) {
        InventoryFault fault = onlyFault(with(keys));

        assertThat(fault.path()).endsWith("." + path);
        assertThat(fault.expected()).contains(expected);
    }
}
