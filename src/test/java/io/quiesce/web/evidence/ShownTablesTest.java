package io.quiesce.web.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import org.junit.jupiter.api.Test;

class ShownTablesTest {

    private static JsonNode json(String text) {
        return Json.readTree("the example", text.replace('\'', '"'));
    }

    @Test
    void haveTheColumnsOfTheFormByTheirTitles() {
        JsonNode shown = ShownTables.asInForm(json("""
                        {'drain': {'left': 1, 'rows': [{'what': 'web01', 'node': 'e1', 'state': 'running', 'uuid': '7'}]},
                         'tables': [{'rows': 'drain.rows', 'columns':
                             [{'label': 'Node', 'key': 'node'}, {'label': 'Machine', 'key': 'what'}]}]}"""));

        assertThat(shown.toString())
                .isEqualTo(json("{'drain': {'left': 1, 'rows': [{'Node': 'e1', 'Machine': 'web01'}]}}")
                        .toString());
    }

    @Test
    void picksTheTableWhoseColumnsAllHaveValues() {
        JsonNode shown = ShownTables.asInForm(json("""
                        {'planView': {'steps': [{'order': 1, 'role': null, 'node': 'vx-1'}]},
                         'tables': [{'rows': 'planView.steps', 'columns': [{'label': 'Role', 'key': 'role'}]},
                                    {'rows': 'planView.steps', 'columns': [{'label': 'Where', 'key': 'node'}]}]}"""));

        assertThat(shown.at("/planView/steps")).isEqualTo(json("[{'Where': 'vx-1'}]"));
    }

    @Test
    void nullRowsStayNull() {
        String nothing = "{'planView': {'changes': null}, 'tables': [{'rows': 'planView.changes', 'columns': []}]}";

        assertThat(ShownTables.asInForm(json(nothing))).isEqualTo(json("{'planView': {'changes': null}}"));
    }

    @Test
    void leavesValuesOfAnEarlierReleaseUnchanged() {
        JsonNode kept = json("{'drain': {'rows': [{'what': 'web01', 'uuid': '7'}]}}");

        assertThat(ShownTables.asInForm(kept)).isEqualTo(kept);
    }
}
