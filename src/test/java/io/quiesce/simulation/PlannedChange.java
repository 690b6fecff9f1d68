package io.quiesce.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * One change of a plan, as the approver reads it.
 *
 * @param nodes the node that gets it, or several of which one will do
 * @param command the line that the plan shows
 */
record PlannedChange(List<String> nodes, String command) {

    /** Reads the changes of a plan's view. A forced change is no promise. */
    static List<PlannedChange> listOf(JsonNode view, List<String> allNodes) {
        return StreamSupport.stream(view.path("steps").spliterator(), false)
                .filter(row -> row.path("kind").asText().equals("change"))
                .filter(row -> !row.at("/drawn/forceful").asBoolean())
                .flatMap(row -> ofRow(row, view, allNodes))
                .toList();
    }

    private static Stream<PlannedChange> ofRow(JsonNode row, JsonNode view, List<String> allNodes) {
        String where = row.path("node").asText();
        List<String> words =
                List.of((where.equals("each node") ? view.path("others").asText() : where).split("[^\\w-]+"));
        List<String> nodes = allNodes.stream().filter(words::contains).toList();
        String command = row.has("drawn")
                ? row.at("/drawn/command").asText()
                : row.path("command").asText();
        List<String> commands = command.startsWith("virsh ") ? command.lines().toList() : List.of(command);
        return (where.matches("(\\S+/)?one of .*")
                        ? Stream.of(nodes)
                        : nodes.stream().map(List::of))
                .flatMap(targets -> commands.stream().map(line -> new PlannedChange(targets, line)));
    }

    @Override
    public String toString() {
        return "'%s' on %s".formatted(command.lines().findFirst().orElse(""), String.join(" or ", nodes));
    }
}
