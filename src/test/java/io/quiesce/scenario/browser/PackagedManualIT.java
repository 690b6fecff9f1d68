package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.manual.Page;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks {@code /usr/share/doc/quiesce} in the Debian package. */
@Tag(Part.PACKAGE)
class PackagedManualIT {

    private Path doc;

    @BeforeEach
    void unpack(@TempDir Path root) throws IOException, InterruptedException {
        doc = UnpackedPackage.in(root).root().resolve("usr/share/doc/quiesce");
    }

    @Test
    void everyLinkAndAnchorWorks() throws IOException {
        try (Stream<Path> files = Files.walk(doc)) {
            List<Path> pages =
                    files.filter(file -> file.toString().endsWith(".md")).toList();

            assertThat(pages).hasSizeGreaterThan(30);
            for (Path page : pages) {
                assertThat(Page.read(page.toRealPath()).brokenLinks())
                        .as("%s", page)
                        .isEmpty();
            }
        }
    }

    @Test
    void theFilesThatUsersCopyAreUnchanged() {
        for (String file : List.of("inventory/sample.yml", "docs/alerts.yml", "docs/ups/quiesce-power-failure")) {
            assertThat(doc.resolve(file)).hasSameBinaryContentAs(Path.of(file));
        }
    }

    @Test
    void hasTheLicencesButNoPicturesOrDeveloperPages() {
        for (String file : List.of("copyright", "THIRD-PARTY-NOTICES.txt", "sbom.cdx.json", "docs/settings.md")) {
            assertThat(doc.resolve(file)).isNotEmptyFile();
        }
        for (String file : List.of("docs/pictures", "docs/development/tests.md", "CONTRIBUTING.md", "src/test")) {
            assertThat(doc.resolve(file)).doesNotExist();
        }
    }
}
