package io.quiesce.steps.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.run.lock.NodeMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineFindingsTest {

    private static final List<String> NODES = List.of("m1", "m2", "m3", "e1", "vx-1", "vx-2", "db.site-a", "db.site-b");

    private static List<Finding> findings(NodeMachine... seen) {
        return MachineFindings.check(List.of(seen), NODES, Map.of());
    }

    @Test
    void matchingHostNamesRaiseNoFinding() {
        List<NodeMachine> all =
                NODES.stream().map(node -> new NodeMachine(node, "id", node)).toList();

        assertThat(MachineFindings.check(all, NODES, Map.of())).isEmpty();
    }

    @Test
    void everyPairOfSwappedAddressesBlocksOnBothNodes() {
        List<String> missed = new ArrayList<>();
        for (String one : NODES) {
            for (String other : NODES) {
                List<Finding> found = findings(new NodeMachine(one, "id-" + other, other));
                boolean blocks = found.size() == 1 && found.get(0).severity() == FindingSeverity.BLOCKS;
                if (blocks == one.equals(other)) {
                    missed.add(one + " and " + other);
                }
            }
        }

        assertThat(missed).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "m1, M1, false",
        "m1, m1.lab.example, false",
        "m1, m2.lab.example, true",
        "db.site-a, db.site-b, true",
        "db.site-a, db, false",
        "m1, storage7, false",
        "m1, '', false"
    })
    void takesAMachineForAnotherNodeOnlyByThatNodesName(String node, String calls, boolean isOther) {
        assertThat(findings(new NodeMachine(node, "id", calls))).hasSize(isOther ? 1 : 0);
    }

    @Test
    void anIpAddressIsNotShortenedLikeAHostName() {
        assertThat(MachineFindings.check(
                        List.of(new NodeMachine("10.0.0.1", "id", "10")), List.of("10.0.0.1", "10.0.0.2"), Map.of()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "id-1, storage7, true",
        "id-1, storage7.lab, true",
        "id-2, storage7, false",
        "id-1, storage8, false",
        "'', storage7, true"
    })
    void anotherMachineThanBeforeNeedsConsent(String id, String name, boolean same) {
        Map<String, NodeMachine> known = Map.of("m1", new NodeMachine("m1", "id-1", "storage7"));

        List<Finding> found = MachineFindings.check(List.of(new NodeMachine("m1", id, name)), NODES, known);

        assertThat(found)
                .extracting(Finding::severity)
                .isEqualTo(same ? List.of() : List.of(FindingSeverity.NEEDS_CONSENT));
    }
}
