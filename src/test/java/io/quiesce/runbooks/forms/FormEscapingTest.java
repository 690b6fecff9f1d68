package io.quiesce.runbooks.forms;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FormEscapingTest {

    private static final String PLAIN_COMMENT =
            "replace(replace(string(force.comment), \"([!-/:-@[-`{-~])\", \"\\\\$1\"), \"\\n\", \"<br>\")";

    @Test
    void putsABackslashBeforeEachSignOfAValue() {
        assertThat(FormEscaping.plain("**Because:** {{force.comment}}."))
                .isEqualTo("**Because:** {{" + PLAIN_COMMENT + "}}.");
    }

    @Test
    void escapesATextThatIsASingleExpression() {
        assertThat(FormEscaping.plain("=force.comment")).isEqualTo("=" + PLAIN_COMMENT);
    }

    @Test
    void leavesConditionsAsTheyAre() {
        String framed = "{{#if drain.why = \"stuck\"}}**Stuck.**{{/if}}";

        assertThat(FormEscaping.plain(framed)).isEqualTo(framed);
    }

    @Test
    void changesTheTextsOfAFormAndNothingElse() {
        String form = """
                {"components":[{"type":"group","components":[{"type":"text","text":"{{x}}"}]},\
                {"type":"html","content":"{{x}}"},{"type":"table","dataSource":"=x"}],"id":"a"}""";

        assertThat(FormEscaping.escapeValues(form))
                .contains("replace(replace(string(x)")
                .endsWith(
                        "{\"type\":\"html\",\"content\":\"{{x}}\"},{\"type\":\"table\",\"dataSource\":\"=x\"}],\"id\":\"a\"}");
    }

    @Test
    void leavesFilesOtherThanFormsUnchanged() {
        assertThat(FormEscaping.escapeValues("<form>{{x}}</form>")).isEqualTo("<form>{{x}}</form>");
        assertThat(FormEscaping.escapeValues("{\"a\": \"{{x}}\"}")).isEqualTo("{\"a\": \"{{x}}\"}");
    }
}
