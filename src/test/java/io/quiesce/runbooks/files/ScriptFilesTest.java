package io.quiesce.runbooks.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.Script;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptFilesTest {

    private static final String NAME = "scripts/db/stop.sh";
    private static final String TEXT = "#!/bin/sh\n# Stops the café.\n# uses: lib.sh\nstop\n";

    private static Script script(String text) {
        return ScriptFiles.of(Map.of(NAME, text)).require(NAME);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true, CRLF", "UTF-8, false, CR", "UTF-16LE, true, CRLF", "UTF-16BE, true, LF"})
    void isTheSameScriptHoweverItWasSaved(String charset, boolean hasMark, String lineEnd) {
        String saved = (hasMark ? "\uFEFF" : "")
                + TEXT.replace("\n", lineEnd.replace("CR", "\r").replace("LF", "\n"));
        ScriptFiles files = new ScriptFiles(
                Map.of(NAME, FileText.of(saved.getBytes(Charset.forName(charset))), "lib.sh", FileText.of("a=1")));

        assertThat(files.require(NAME))
                .isEqualTo(new Script(
                        NAME, "Stops the café.", List.of("sh"), Map.of(NAME, TEXT, "scripts/db/lib.sh", "a=1")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"processes/scripts/db/stop.sh", NAME, "db/stop.sh", "stop.sh", "scripts\\db\\stop.sh"})
    void isFoundWithoutItsFolders(String uploaded) {
        assertThat(ScriptFiles.of(Map.of(uploaded, "true")).calledBy(NAME + " {{node}} | sort"))
                .map(Script::name)
                .contains(NAME);
    }

    @Test
    void isNotFoundInAnotherFolderOrOnTheNode() {
        ScriptFiles files = ScriptFiles.of(Map.of("scripts/web/stop.sh", "true", "scripts/stop.sh", "true"));

        assertThat(files.calledBy(NAME)).isEmpty();
        assertThat(files.calledBy("./scripts/stop.sh")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "true, sh",
        "#!/bin/bash -eu, bash -eu",
        "#! /usr/bin/env python3, python3",
        "#!/usr/bin/env -S awk -f, awk -f",
        "#!/opt/venv/bin/python, /opt/venv/bin/python"
    })
    void theFirstLinePicksTheInterpreter(String line, String interpreter) {
        assertThat(script(line).interpreter()).containsExactly(interpreter.split(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "#!/bin/sh;#;# shellcheck disable=SC2086;;## Stops it.;# More. | Stops it.",
                "#!/usr/bin/python3;# -*- coding: utf-8 -*-;\"\"\"Stops it.\"\"\" | Stops it.",
                "true;# Too late. | ''"
            })
    void theSentenceIsTheFirstCommentForPeople(String lines, String sentence) {
        assertThat(script(lines.replace(';', '\n')).sentence()).isEqualTo(sentence);
    }

    @Test
    void aLongSentenceIsCut() {
        assertThat(script("# " + "a".repeat(500)).sentence()).hasSize(200).endsWith("…");
    }

    @Test
    void bringsWhatItsFilesUseEvenInACircle() {
        ScriptFiles files = ScriptFiles.of(Map.of(
                "stop.sh",
                "#\u00A0uses:\u00A0a.sh, b.sh",
                "a.sh",
                "# uses: c.sh stop.sh",
                "b.sh",
                "",
                "c.sh",
                "",
                "d.sh",
                ""));

        assertThat(files.require(NAME).files().keySet())
                .containsExactly(NAME, "scripts/db/a.sh", "scripts/db/b.sh", "scripts/db/c.sh");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    scripts/none.sh    | true              | 'scripts/none.sh' is not in the deployment
                    scripts/../x.sh    | true              | has no valid name
                    scripts//x.sh      | true              | has no valid name
                    scripts/{{a}}/x.sh | true              | has no valid name
                    scripts/x.bpmn     | true              | is named like a diagram
                    scripts/x.sh       | " "               | is empty
                    scripts/x.sh       | #!/usr/bin/env    | names no program
                    scripts/x.sh       | # uses: lib.sh    | 'scripts/lib.sh', which 'scripts/x.sh' uses, is not in
                    scripts/x.sh       | # uses: ../lib.sh | expected the name of a file in the same folder
                    scripts/x.sh       | abNUL             | has a zero byte
                    scripts/x.sh       | # aCRrebootLF     | has a carriage return
                    """)
    void isRefusedByName(String name, String text, String problem) {
        String content = text.replace("NUL", "\0").replace("CR", "\r").replace("LF", "\n");
        ScriptFiles files = new ScriptFiles(Map.of(
                "x.sh", FileText.of(content.getBytes(StandardCharsets.UTF_8)), "../lib.sh", FileText.of("true")));

        assertThatThrownBy(() -> files.require(name))
                .isInstanceOf(UnusableScriptException.class)
                .hasMessageContaining(problem);
    }

    @Test
    void isRefusedInAnEncodingThatCannotBeKnown() {
        ScriptFiles files = new ScriptFiles(Map.of(NAME, FileText.of(TEXT.getBytes(StandardCharsets.ISO_8859_1))));

        assertThatThrownBy(() -> files.require(NAME)).hasMessageContainingAll(NAME, "line 2");
    }

    @Test
    void theLimitsCountTheUsedFiles() {
        Map<String, String> many = new HashMap<>(Map.of("stop.sh", "# uses: 1", "40", ""));
        IntStream.range(1, 40).forEach(i -> many.put(String.valueOf(i), "# uses: " + (i + 1)));
        Map<String, String> large = Map.of("stop.sh", TEXT, "lib.sh", "x".repeat(Limit.SCRIPT_BYTES.max() - 10));

        assertThatThrownBy(() -> ScriptFiles.of(many).require(NAME)).hasMessageContaining(Limit.SCRIPT_FILES.text());
        assertThatThrownBy(() -> ScriptFiles.of(large).require(NAME)).hasMessageContaining(Limit.SCRIPT_BYTES.text());
    }

    @Test
    void anUploadIsCompletedWithTheShippedFilesThatItNeeds() {
        Map<String, String> shipped = Map.of(
                NAME,
                "shipped",
                "scripts/db/lib.sh",
                "# uses: more.sh",
                "scripts/db/more.sh",
                "",
                "scripts/other.sh",
                "");

        assertThat(ScriptFiles.of(Map.of("stop.sh", TEXT)).completion(List.of("<in a=\"" + NAME + " x\"/>"), shipped))
                .containsOnlyKeys("processes/scripts/db/lib.sh", "processes/scripts/db/more.sh");
    }
}
