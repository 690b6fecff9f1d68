package io.quiesce.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StacksWithoutRunbookTest {

    private static Cluster cluster(String name, String stack) {
        return new Cluster(name, Stack.called(stack), List.of(), List.of());
    }

    @Test
    void namesTheClusterWithTheShippedStacksAndThoseOfTheUser() {
        Inventory inventory = new Inventory(List.of(cluster("web", "linux"), cluster("db", "postgres")));

        assertThat(StacksWithoutRunbook.sentences(inventory, List.of("postgres-stop"), List.of("hosts", "ceph")))
                .singleElement()
                .asString()
                .contains("cluster web", "'linux'")
                .endsWith(": ceph, hosts, postgres.");
    }
}
