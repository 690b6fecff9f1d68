package io.quiesce.core.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.entry;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FindingTemplateTest {

    private static String fill(String sentence, Object value) {
        return new FindingTemplate(sentence, List.of("x")).fill(value);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "<{x}>; <>; <a>; <a, b, c>",
                "<{x&}>; <>; <a>; <a, b and c>",
                "<{x: or }>; <>; <a>; <a or b or c>",
                "{x?none}; none; a; a, b, c",
                "{x|one node|# nodes}; 0 nodes; one node; 3 nodes",
                "Down[ on {x}].; Down.; Down on a.; Down on a, b, c."
            })
    void wordsListsOfAnyLength(String sentence, String ofNone, String ofOne, String ofThree) {
        assertThat(fill(sentence, List.of())).isEqualTo(ofNone);
        assertThat(fill(sentence, "")).isEqualTo(ofNone);
        assertThat(fill(sentence, List.of("a"))).isEqualTo(ofOne);
        assertThat(fill(sentence, "a")).isEqualTo(ofOne);
        assertThat(fill(sentence, List.of("a", "b", "c"))).isEqualTo(ofThree);
    }

    @Test
    void aNumberCountsByItsValue() {
        assertThat(fill("{x|one node|# nodes}", 1)).isEqualTo("one node");
        assertThat(fill("{x|one node|# nodes}", 12_000L)).isEqualTo("12000 nodes");
    }

    @Test
    void whatAHostPrintedIsNeverReadAsATemplate() {
        String printed = "{x} [{x}] $1 \\ # %s";

        assertThat(fill("Said[: {x}].", printed)).isEqualTo("Said: " + printed + ".");
    }

    @Test
    void valuesComeInTheOrderOfTheirNamesWhateverTheSentenceSaysFirst() {
        FindingTemplate template = new FindingTemplate("{volumes} on {node}", List.of("node", "volumes"));

        assertThat(template.fill("n1", List.of("a", "b"))).isEqualTo("a, b on n1");
        assertThat(template.named("n1", List.of("a", "b")))
                .containsExactly(entry("node", List.of("n1")), entry("volumes", List.of("a", "b")));
    }

    @Test
    void refusesAnUnknownPlaceholderAndAWrongNumberOfValues() {
        assertThatIllegalArgumentException().isThrownBy(() -> fill("{y}", "a")).withMessageContaining("{y}");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new FindingTemplate("{x}", List.of("x")).fill("a", "b"))
                .withMessageContaining("[a, b]");
    }
}
