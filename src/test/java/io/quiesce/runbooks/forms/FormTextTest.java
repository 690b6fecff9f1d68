package io.quiesce.runbooks.forms;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.camunda.bpm.dmn.feel.impl.scala.ScalaFeelEngineFactory;
import org.junit.jupiter.api.Test;

class FormTextTest {

    private static final Feel FEEL = new Feel(
            new ScalaFeelEngineFactory().createInstance(),
            Map.of(
                    "cluster",
                    "ovs-lab",
                    "comment",
                    "**2 * 3** <b>",
                    "drain",
                    Map.of("left", 3, "share", 0.5, "why", "stuck"),
                    "rows",
                    List.of(Map.of("name", "a"), Map.of("name", "b"))));

    private static List<String> paragraphs(String template) {
        return FormText.paragraphs(template, FEEL);
    }

    @Test
    void fillsInValuesAndDropsTheMarksOfTheText() {
        assertThat(paragraphs("### {{cluster}}: *{{drain.left}}* **left**, `{{drain.share}}`\n\n[Read](http://x) on"))
                .containsExactly("ovs-lab: 3 left, 0.5", "Read on");
    }

    @Test
    void leavesAValueAsAPersonHasWrittenIt() {
        assertThat(paragraphs("Because: {{comment}}")).containsExactly("Because: **2 * 3** <b>");
    }

    @Test
    void showsOnlyTheBlocksWhoseConditionIsTrue() {
        assertThat(paragraphs("{{#if drain.why = \"stuck\"}}Stuck{{/if}}{{#if drain.why != \"stuck\"}}Slow{{/if}}."))
                .containsExactly("Stuck.");
        assertThat(paragraphs("{{if drain.left > 1 then \"many\" else \"one\"}}"))
                .containsExactly("many");
    }

    @Test
    void repeatsABlockForEachItem() {
        assertThat(paragraphs("{{#loop rows}}{{this.name}};{{/loop}}")).containsExactly("a;b;");
    }

    /** Only a whole template that begins with "=" is an expression. */
    @Test
    void aBlockThatBeginsWithAnEqualsSignIsText() {
        assertThat(paragraphs("Left {{#if true}}= {{drain.left}} volumes{{/if}}"))
                .containsExactly("Left = 3 volumes");
    }

    @Test
    void showsNothingForWhatIsNotThereOrCannotBeRead() {
        assertThat(paragraphs("Left: {{nothing.at.all}}{{1 +}}.")).containsExactly("Left: .");
        assertThat(paragraphs("{{#if drain.left = 3}}never closed")).containsExactly("never closed");
    }
}
