package io.quiesce.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The build's program {@code src/notices/Notices.java}, on invented libraries. */
class NoticesTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path VENDOR = Path.of("src/main/resources/static/assets/vendor");

    @TempDir
    static Path classes;

    @TempDir
    Path folder;

    private final List<Map<String, Object>> components = new ArrayList<>();
    private final List<String> jars = new ArrayList<>();

    @BeforeAll
    static void compile() {
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", classes.toString(), "src/notices/Notices.java"))
                .isZero();
    }

    @Test
    void eachLibraryGetsItsLicenceAndNoticeAndEachTextIsPrintedOnce() throws Exception {
        library("alpha", Map.of("META-INF/NOTICE", "Made by Alpha & Sons"), "Apache-2.0");
        library("beta", Map.of("NOTICE.txt", "Made by\r\nAlpha & Sons\n"), "Apache-2.0");
        library("gamma", Map.of("META-INF/LICENSE.txt", "Copyright Gamma"), "MIT");

        assertThat(notices())
                .contains("org.example:alpha 1.0\n    Licences: Apache-2.0\n    Texts:    [1, 2]\n\n")
                .contains("org.example:beta 1.0\n    Licences: Apache-2.0\n    Texts:    [1, 2]\n\n")
                .contains("org.example:gamma 1.0\n    Licences: MIT\n    Texts:    [3]\n\n")
                .containsPattern("Text 3\n=+\n\nCopyright Gamma\n")
                .containsOnlyOnce("Alpha & Sons")
                .containsOnlyOnce("END OF TERMS AND CONDITIONS");
    }

    @Test
    void aLicenceThatDemandsTheSourceGetsAPointer() throws Exception {
        library("alpha", Map.of(), "LGPL-2.1-only", "EPL-2.0");

        assertThat(notices()).contains("Source:   alpha-1.0-sources.jar", "Eclipse Public License - v 2.0");
    }

    @Test
    void everyLibraryWithoutAKnownLicenceOrItsTextIsNamedAndNothingIsWritten() throws Exception {
        library("silent", Map.of("LICENSE", "Ask us"));
        library("strong", Map.of(), "GPL-3.0-only");
        library("bare", Map.of("NOTICE", "No licence text"), "MIT");

        assertThatThrownBy(this::notices)
                .cause()
                .hasMessageContainingAll(
                        "org.example:silent 1.0 has no known licence: it declares []",
                        "org.example:strong 1.0 has no known licence: it declares [GPL-3.0-only]",
                        "org.example:bare 1.0 declares [MIT], but brings no text");
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    void allBundledJavaScriptIsInBothFilesWithItsVersion() throws Exception {
        String notices = notices();
        JsonNode sbom =
                JSON.readTree(folder.resolve("out/sbom/application.cdx.json").toFile());

        try (Stream<Path> vendored = Files.list(VENDOR)) {
            assertThat(vendored.filter(Files::isDirectory)).isNotEmpty().allSatisfy(library -> {
                String name = library.getFileName().toString();
                String version = sbom.get("components").findParents("purl").stream()
                        .filter(component -> component.get("name").asText().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("not in src/notices/bundled.json: " + name))
                        .get("version")
                        .asText();
                assertThat(VENDOR.resolve("README.md")).content().contains("`%s` | %s |".formatted(name, version));
                assertThat(notices)
                        .contains(name + " " + version)
                        .containsIgnoringWhitespaces(Files.readString(library.resolve("LICENSE")));
            });
        }
        assertThat(sbom.findValues("texts")).as("a field that CycloneDX lacks").isEmpty();
    }

    private void library(String name, Map<String, String> files, String... licences) throws IOException {
        Path jar = Files.createDirectories(folder.resolve("org/example/" + name + "/1.0"))
                .resolve(name + "-1.0.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        jars.add(jar.toString());
        List<?> declared = Stream.of(licences)
                .map(id -> Map.of("license", Map.of("id", id)))
                .toList();
        components.add(Map.of("group", "org.example", "name", name, "version", "1.0", "licenses", declared));
    }

    private String notices() throws Exception {
        File sbom = folder.resolve("maven.json").toFile();
        JSON.writeValue(sbom, Map.of("components", components));
        String[] args = {
            sbom.toString(),
            String.join(File.pathSeparator, jars),
            folder.resolve("out").toString()
        };
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            loader.loadClass("Notices").getMethod("main", String[].class).invoke(null, (Object) args);
        }
        return Files.readString(folder.resolve("out/THIRD-PARTY-NOTICES.txt"));
    }
}
