package io.quiesce.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps phrases that users did not understand out of messages, pages, forms and diagrams. */
class RetiredPhrasesTest {

    private static final Pattern RETIRED = Pattern.compile("\\b(?:"
            + String.join(
                    "|",
                    "[Aa]t work\\b",
                    "Not done",
                    "[Ss]erves? (?:no )?data\\b",
                    "[Ww]aits? for a person",
                    "with remarks",
                    "Waits that are over",
                    "All is done:",
                    "People are asked when",
                    "What it costs[:*]",
                    "wrote last",
                    "its power is still on",
                    "not been seen to",
                    "its work back",
                    "If nobody was found",
                    "reason that it keeps",
                    "is proved to be",
                    "flows lead on",
                    "not as it should be",
                    "hooks left by earlier runs",
                    "power control\\b",
                    "(?:mended|pretended)\\b")
            + ")");

    private static final Pattern COMMENT = Pattern.compile("(?ms)^ *(?:/\\*.*?\\*/|//.*?$|<!--.*?-->)");
    private static final Pattern CONCATENATION = Pattern.compile("([\"'`])\\s*\\+\\s*\\1");

    @ParameterizedTest
    @ValueSource(strings = {"src/main", "src/lab/resources/io", "forms", "processes"})
    void noTextHasARetiredPhrase(String folder) throws IOException {
        List<Path> files = sourcesIn(folder);

        List<String> found = new ArrayList<>();
        for (Path file : files) {
            retiredIn(Files.readString(file)).forEach(phrase -> found.add(file.getFileName() + ": " + phrase));
        }

        assertThat(files).isNotEmpty();
        assertThat(found).isEmpty();
    }

    @Test
    void findsAWrappedPhraseButIgnoresCommentsAndApiValues() {
        String source = """
                /** Not done. */
                // At work
                label("serves-no-data", "It serves"
                        + " no data.");
                """;

        assertThat(retiredIn(source)).containsExactly("serves no data");
    }

    private static List<String> retiredIn(String source) {
        String code = COMMENT.matcher(source).replaceAll("");
        return RETIRED.matcher(CONCATENATION.matcher(code).replaceAll(""))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static List<Path> sourcesIn(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(folder))) {
            return files.filter(file -> file.toString().matches("(?!.*/vendor/).*\\.(java|js|html|form|bpmn)"))
                    .toList();
        }
    }
}
