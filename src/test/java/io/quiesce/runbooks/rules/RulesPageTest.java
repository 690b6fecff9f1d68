package io.quiesce.runbooks.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.manual.Page;
import io.quiesce.runbooks.rules.model.Rule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RulesPageTest {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(.+?)` \\| \\S");

    @Test
    void hasARowForEachRuleAndForNothingElse() throws IOException {
        assertThat(rows().stream().map(found -> found.group(1)))
                .containsExactlyElementsOf(
                        Stream.of(Rule.values()).map(Rule::id).toList());
    }

    private static List<MatchResult> rows() throws IOException {
        return ROW.matcher(Page.read(Path.of("docs/reference/rules.md")).section("## Deployment rules"))
                .results()
                .toList();
    }
}
