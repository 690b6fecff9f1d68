package io.quiesce.record.seal.chain;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditExportTest {

    @Test
    void aFileThatUnpacksToTooMuchIsRefusedUnread(@TempDir Path folder) throws IOException {
        Path archive = folder.resolve("audit.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            zip.putNextEntry(new ZipEntry(SealedFiles.events(1)));
            zip.write(new byte[17 << 20]);
        }

        try (AuditExport export = new AuditExport(archive)) {
            assertThatThrownBy(() -> export.verify(Set.of(), Optional.empty()))
                    .hasMessageContainingAll(SealedFiles.events(1), "at most 16 MiB");
        }
    }
}
