package io.quiesce.run.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpressionWordsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            value = {
                "${not empty flags}; flags is not empty",
                "${empty flags}; flags is empty",
                "${due}; due is true",
                "not ${due}; due is false",
                "${a=='x' && !b}; a is 'x' and not b",
                "not ${count >= 2}; not (count is at least 2)",
                "${word != '$1 == !'}; word is not '$1 == !'"
            })
    void putsAConditionIntoWords(String expression, String words) {
        assertThat(ExpressionWords.condition(expression)).isEqualTo(words);
    }

    @Test
    void aLabelStandsForItsConditionAndABranchWithoutOneKeepsIt() {
        assertThat(ExpressionWords.labels("Due? yes [${due} and not ${list[0]}]; ${late}"))
                .isEqualTo("Due? yes; late is true");
    }

    @Test
    void aValueIsMarkedLikeOtherUnknownValues() {
        assertThat(ExpressionWords.loop("once for each of ${masters}")).isEqualTo("once for each of ‹masters›");
    }
}
