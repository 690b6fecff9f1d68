package io.quiesce.runbooks.forms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Writes lists into forms at deployment, because Tasklist loads no variables into a start form. A field whose custom
 * property {@code quiesce} is {@code clusters} gets the inventory's cluster names as fixed values. With {@code nodes},
 * it gets an expression that offers the nodes of the cluster chosen in the field {@code cluster}. Backend-only nodes
 * are left out.
 */
public final class FormLists {

    private FormLists() {}

    /** Returns the form with these clusters and their nodes to choose from. Leaves an unreadable form to the rules. */
    public static String fillIn(String form, List<Cluster> clusters) {
        Optional<JsonNode> original = Json.parse(form);
        if (original.isEmpty()) {
            return form;
        }
        JsonNode filled = original.get().deepCopy();
        new Form(filled).components().forEach(component -> fill(component, clusters));
        return filled.equals(original.get()) ? form : Json.write(filled);
    }

    private static void fill(JsonNode node, List<Cluster> clusters) {
        if (node instanceof ObjectNode field) {
            switch (field.path("properties").path("quiesce").asText()) {
                case "clusters" -> offerClusters(field, clusters);
                case "nodes" -> offerNodes(field, clusters);
                default -> {}
            }
        }
    }

    private static void offerClusters(ObjectNode field, List<Cluster> clusters) {
        ArrayNode values = field.putArray("values");
        clusters.forEach(
                cluster -> values.addObject().put("label", cluster.name()).put("value", cluster.name()));
        if (clusters.size() == 1) {
            field.put("defaultValue", clusters.get(0).name());
        } else {
            field.remove("defaultValue");
        }
    }

    /** Names of clusters and nodes need no escape in an expression: their grammar has neither quotes nor backslashes. */
    private static void offerNodes(ObjectNode field, List<Cluster> clusters) {
        StringBuilder expression = new StringBuilder("=");
        for (Cluster cluster : clusters) {
            String offered = cluster.nodes().stream()
                    .filter(node -> !cluster.stack().hiddenRoles().containsAll(node.roles()))
                    .map(Node::name)
                    .map(name -> "{\"label\": \"%1$s\", \"value\": \"%1$s\"}".formatted(name))
                    .collect(Collectors.joining(", "));
            expression.append("if cluster = \"%s\" then [%s] else ".formatted(cluster.name(), offered));
        }
        field.put("valuesExpression", expression.append("[]").toString());
        field.remove("values");
    }
}
