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
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void isReadByItsByteOrderMark(String encoding) {
        byte[] marked = ("\uFEFF" + FORM).getBytes(Charset.forName(encoding));

        assertThat(FileText.of(marked)).isEqualTo(FileText.of(FORM));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void isReadWithoutAMark(String encoding) {
        assertThat(FileText.of(FORM.getBytes(Charset.forName(encoding)))).isEqualTo(FileText.of(FORM));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "windows-1252", "IBM850"})
    void isReadInTheCodePageThatADiagramNames(String encoding) {
        String diagram = "<?xml version='1.0' encoding='%s'?>\n<a name=\"Prüfung\"/>".formatted(encoding);

        assertThat(FileText.of(diagram.getBytes(Charset.forName(encoding)))).isEqualTo(FileText.of(diagram));
    }

    @Test
    void isReadAsUtf8IfAProgramCalledItUtf16AndWroteUtf8() {
        String diagram = "<?xml version=\"1.0\" encoding=\"utf-16\"?><a name=\"Prüfung\"/>";

        assertThat(FileText.of(diagram.getBytes(StandardCharsets.UTF_8))).isEqualTo(FileText.of(diagram));
    }

    @Test
    void namesTheLineAndTheByteThatAreNotInItsEncoding() {
        String diagram = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<a name=\"Prüfung\"/>";

        assertThat(FileText.of(diagram.getBytes(StandardCharsets.ISO_8859_1)).fault())
                .contains(new DecodingFault(
                        "It is not valid UTF-8: line 2 has the invalid byte FC." + " In Windows-1252 it is 'ü'.",
                        "Save it as UTF-8."));
    }

    @Test
    void namesAnEncodingThatDoesNotExist() {
        byte[] diagram = "<?xml version=\"1.0\" encoding=\"latin\"?><a/>".getBytes(StandardCharsets.UTF_8);

        assertThat(FileText.of(diagram).fault())
                .contains(new DecodingFault(
                        "Its first line names the encoding 'latin', which does not exist.", "Save it as UTF-8."));
    }
}
