package io.quiesce.record.seal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StreamedZipTest {

    private static final LocalDateTime TIME = LocalDateTime.parse("2027-11-30T23:59:58");

    @TempDir
    Path folder;

    @Test
    void holdsMoreFilesThanSixteenBitsCount() throws IOException {
        int files = 66_000;
        Path path = folder.resolve("many.zip");
        try (OutputStream out = Files.newOutputStream(path);
                StreamedZip zip = new StreamedZip(out, TIME)) {
            for (int file = 1; file <= files; file++) {
                byte[] text = ("text " + file).getBytes(UTF_8);
                zip.add("seals/" + file, content -> content.write(text));
            }
            zip.finish();
        }

        try (ZipFile zip = new ZipFile(path.toFile())) {
            ZipEntry last = zip.getEntry("seals/" + files);
            assertThat(zip.size()).isEqualTo(files);
            assertThat(zip.getInputStream(last)).hasContent("text " + files);
            assertThat(last.getTimeLocal()).isEqualTo(TIME);
        }
        // Java counts the files itself, but other programs need the Zip64 record, which is 98 bytes from the end
        byte[] bytes = Files.readAllBytes(path);
        assertThat(new String(bytes, bytes.length - 98, 4, UTF_8)).isEqualTo("PK\6\6");
    }

    @Test
    void anUnfinishedArchiveCannotBeOpened() throws IOException {
        Path path = folder.resolve("unfinished.zip");
        try (OutputStream out = Files.newOutputStream(path);
                StreamedZip zip = new StreamedZip(out, TIME)) {
            for (int file = 1; file <= 500; file++) {
                zip.add("seals/" + file, content -> content.write(1));
            }
        }

        assertThat(path).isNotEmptyFile();
        assertThatThrownBy(() -> new ZipFile(path.toFile()).close()).isInstanceOf(ZipException.class);
    }
}
