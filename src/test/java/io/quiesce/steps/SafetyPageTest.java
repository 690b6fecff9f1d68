package io.quiesce.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.step.StepCatalogue;
import io.quiesce.run.step.StepDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks {@code src/test/resources/safety.md} against the steps and against the tests that it names. */
class SafetyPageTest {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| (.*?) ?\\| .+ \\| `(\\w+)\\.(\\w+)` \\|$");

    private static List<MatchResult> rows() throws IOException {
        return ROW.matcher(Files.readString(Path.of("src/test/resources/safety.md")))
                .results()
                .toList();
    }

    @Test
    void hasARowForEachStepThatActs() throws IOException {
        assertThat(rows())
                .extracting(row -> row.group(1))
                .containsAll(StepCatalogue.scan("io.quiesce.**.steps").all().stream()
                        .filter(StepDescription::destructive)
                        .map(StepDescription::name)
                        .toList());
    }

    @Test
    void namesTestsThatExist() throws IOException {
        for (MatchResult row : rows()) {
            assertThat(source(row.group(2))).as(row.group()).contains("void " + row.group(3) + "(");
        }
    }

    private static String source(String test) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            Path file = files.filter(path -> path.endsWith(test + ".java"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("there is no test " + test));
            return Files.readString(file);
        }
    }
}
