package io.quiesce.runbooks.forms;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TaskFormTest {

    private static final TaskForm FORM = new TaskForm("""
            {"components": [
                {"type": "text", "text": "{{drain.left}} left"},
                {"type": "radio", "key": "decision"},
                {"type": "group", "components": [{"type": "textfield", "key": "ticket.number"}]},
                {"type": "group", "path": "contact", "components": [{"type": "textfield", "key": "name"}]},
                {"type": "textfield", "key": "reason", "disabled": true}]}""");

    @Test
    void namesTheVariablesThatItSends() {
        assertThat(FORM.fields()).containsExactly("contact", "decision", "ticket");
    }

    @Test
    void knowsTheColumnsOfItsTables() {
        TaskForm form = new TaskForm("""
                {"components": [{"type": "group", "components": [
                    {"type": "table", "dataSource": "=drain.rows", "columns": [{"label": "Node", "key": "node"}]},
                    {"type": "table", "dataSource": "=drain.rows[left > 1]", "columns": []}]}]}""");

        assertThat(form.tables().toString())
                .isEqualTo("[{\"rows\":\"drain.rows\",\"columns\":[{\"label\":\"Node\",\"key\":\"node\"}]}]");
    }

    @Test
    void knowsWhichVariablesItShows() {
        assertThat(FORM.mentions("drain")).isTrue();
        assertThat(FORM.mentions("planView")).isFalse();
    }
}
