package io.quiesce.steps;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.command.Target;
import io.quiesce.json.Json;
import io.quiesce.work.Failure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetriedTest {

    private static final String STEP = "Power off nodes";

    @Test
    void returnsAllUnclearNodesOfTheSameStepOnly() {
        List<String> silent =
                IntStream.rangeClosed(1, 400).mapToObj(i -> "node-" + i).toList();
        Map<Target, String> why = new TreeMap<>(Map.of(new Target("c", "other"), "it was refused"));
        silent.forEach(
                node -> why.put(new Target("c", node), "it is silent, and a long sentence says more of it".repeat(3)));
        Failure failure = Failures.onNodes(STEP, why, "").withUnclear(silent);
        JsonNode shown = Json.treeOf(Map.of("failure", failure));

        assertThat(Retried.unclear(shown, STEP)).containsExactlyInAnyOrderElementsOf(silent);
        assertThat(Retried.unclear(shown, "Cut off nodes")).isEmpty();
        assertThat(Retried.unclear(Json.object(), STEP)).isEmpty();
    }

    @Test
    void areReadFromTheSentenceOfAnEarlierRelease() {
        JsonNode shown = Json.readTree(
                "a form",
                """
                {"failure": {"step": "Power off nodes", "objects": ["1", "n1", "n2"],
                 "text": "1: another machine answers. n1: it could not be asked to go off, and whether it is off is not known (no route). n2: it was refused."}}""");

        assertThat(Retried.unclear(shown, STEP)).containsExactly("n1");
    }
}
