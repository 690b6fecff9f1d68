package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StylesheetTest {

    /** Tasklist declares no charset for the files that it loads, so non-ASCII characters come out garbled. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "src/main/resources/static/assets/runs/bar.css",
                "src/main/resources/static/assets/runs/camunda.css",
                "src/main/resources/static/assets/runs/run.css",
                "src/main/resources/static/assets/runs/series.css",
                "src/main/resources/static/assets/runs/print.css"
            })
    void readsTheSameInEveryCharset(String file) throws IOException {
        String text = Files.readString(Path.of(file), StandardCharsets.UTF_8);

        assertThat(text).isNotEmpty().matches("\\p{ASCII}+");
    }
}
