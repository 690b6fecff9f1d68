package io.quiesce.inventory.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.Inventory;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteReaderTest extends InventoryFolder {

    private static final String TWO =
            ONE_NODE + "    - { name: apps, stack: hosts, battery: 5m, nodes: [{ name: a, address: 10.0.0.1 }] }\n";

    @Test
    void readsTiersAndBatteryTimes() {
        Inventory inventory = read(TWO + "  sites: [{ name: east, tiers: [[apps], [ovs-lab]], battery: 15m }]");

        assertThat(inventory.site("east").orElseThrow().tiers()).containsExactly(List.of("apps"), List.of("ovs-lab"));
        assertThat(inventory.require("east").battery()).contains(Duration.ofMinutes(15));
        assertThat(inventory.require("apps").battery()).contains(Duration.ofMinutes(5));
        assertThat(inventory.cluster("east")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name: apps, tiers: [[apps]] | name | a unique name",
                "name: east | tiers | a list of tiers",
                "name: east, tiers: [apps] | tiers[0] | a list of clusters",
                "name: east, tiers: [[apps], []] | tiers[1] | a list of clusters",
                "name: east, tiers: [[ovs-lap]] | tiers[0][0] | did you mean ovs-lab",
                "name: east, tiers: [[apps], [apps]] | tiers[1][0] | once",
                "name: east, tiers: [[apps]], battery: 0s | battery | from 1 second",
                "name: east, tiers: [[apps]], schedule: { state: 5m } | schedule | only readiness"
            })
    void aFaultNamesItsPlaceAndWhatWasExpected(String site, String path, String expected) {
        InventoryFault fault = onlyFault(TWO + "  sites: [{ " + site + " }]");

        assertThat(fault.path()).endsWith("sites[0]." + path);
        assertThat(fault.expected()).contains(expected);
    }

    @Test
    void aStackCalledSiteIsValidUnlessThereAreSites() {
        String own = TWO.replace("stack: hosts", "stack: site");

        assertThat(read(own).isSiteRunbook("site-shutdown")).isFalse();
        assertThat(onlyFault(own + "  sites: [{ name: east, tiers: [[apps]] }]").path())
                .endsWith("sites");
    }
}
