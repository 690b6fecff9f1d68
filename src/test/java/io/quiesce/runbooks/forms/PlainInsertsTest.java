package io.quiesce.runbooks.forms;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PlainInsertsTest {

    private static final String PLAIN_COMMENT =
            "replace(replace(string(force.comment), \"([!-/:-@[-`{-~])\", \"\\\\$1\"), \"\\n\", \"<br>\")";

    @Test
    void putsABackslashBeforeEachSignOfAValue() {
        assertThat(PlainInserts.plain("**Because:** {{force.comment}}."))
                .isEqualTo("**Because:** {{" + PLAIN_COMMENT + "}}.");
    }

    @Test
    void escapesATextThatIsASingleExpression() {
        assertThat(PlainInserts.plain("=force.comment")).isEqualTo("=" + PLAIN_COMMENT);
    }

    @Test
    void leavesConditionsAsTheyAre() {
        String framed = "{{#if drain.why = \"stuck\"}}**Stuck.**{{/if}}";

        assertThat(PlainInserts.plain(framed)).isEqualTo(framed);
    }

    @Test
    void changesTheTextsOfAFormAndNothingElse() {
        String form =
                """
                {"components":[{"type":"group","components":[{"type":"text","text":"{{x}}"}]},\
                {"type":"html","content":"{{x}}"},{"type":"table","dataSource":"=x"}],"id":"a"}""";

        assertThat(PlainInserts.in(form))
                .contains("replace(replace(string(x)")
                .endsWith(
                        "{\"type\":\"html\",\"content\":\"{{x}}\"},{\"type\":\"table\",\"dataSource\":\"=x\"}],\"id\":\"a\"}");
    }

    @Test
    void leavesFilesOtherThanFormsUnchanged() {
        assertThat(PlainInserts.in("<form>{{x}}</form>")).isEqualTo("<form>{{x}}</form>");
        assertThat(PlainInserts.in("{\"a\": \"{{x}}\"}")).isEqualTo("{\"a\": \"{{x}}\"}");
    }
}
