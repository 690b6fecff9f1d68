package io.quiesce.runbooks.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.files.FileText.DecodingFault;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileTextTest {

    private static final String FORM = "{\"id\": \"Prüfung\"}";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void isReadByItsByteOrderMark(String encoding) {
        byte[] marked = ("\uFEFF" + FORM).getBytes(Charset.forName(encoding));

        assertThat(FileText.of(marked)).isEqualTo(FileText.of(FORM));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void namesWideCharactersWithoutAMark(String encoding) {
        assertThat(FileText.of("{}".getBytes(Charset.forName(encoding)))
                        .fault()
                        .orElseThrow()
                        .problem())
                .contains("line 1 has a zero byte", "UTF-16 without a byte order mark");
    }

    @Test
    void isReadAsUtf8IfAProgramCalledItUtf16AndWroteUtf8() {
        String diagram = "<?xml version=\"1.0\" encoding=\"utf-16\"?><a name=\"Prüfung\"/>";

        assertThat(FileText.of(diagram.getBytes(StandardCharsets.UTF_8))).isEqualTo(FileText.of(diagram));
    }

    @Test
    void namesTheLineThatIsInAnotherEncoding() {
        String diagram = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<a name=\"Prüfung\"/>";

        assertThat(FileText.of(diagram.getBytes(StandardCharsets.ISO_8859_1)).fault())
                .contains(new DecodingFault(
                        "It is not UTF-8: line 2 has a character in another encoding.", "Save it as UTF-8."));
    }
}
