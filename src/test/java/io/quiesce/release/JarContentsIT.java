package io.quiesce.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JarContentsIT {

    private static final Path JAR = Path.of(System.getProperty("packagedJar"));

    @Test
    void theSbomAndTheNoticesCoverEveryLibraryInTheJar() throws IOException {
        assumeThat(System.getProperty("notices")).as("Maven is offline").isNotEqualTo("skip=true");

        try (FileSystem jar = FileSystems.newFileSystem(JAR);
                Stream<Path> libraries = Files.list(jar.getPath("BOOT-INF/lib"))) {
            JsonNode sbom =
                    new ObjectMapper().readTree(Files.readString(jar.getPath("META-INF/sbom/application.cdx.json")));
            String notifications = Files.readString(jar.getPath("META-INF/THIRD-PARTY-NOTICES.txt"));
            List<String> listed = new ArrayList<>();
            for (JsonNode component : sbom.get("components")) {
                String name = component.get("name").asText();
                String version = component.get("version").asText();
                if (notifications.contains(":" + name + " " + version + "\n")) {
                    listed.add(name + "-" + version);
                }
            }

            assertThat(libraries.map(file -> file.getFileName().toString()))
                    .hasSizeGreaterThan(100)
                    .filteredOn(file -> listed.stream().noneMatch(file::startsWith))
                    .singleElement()
                    .asString()
                    .as("added by Spring Boot's plugin, and named in the introduction")
                    .startsWith("spring-boot-jarmode-tools");
            assertThat(sbom.at("/metadata/component").has("licenses"))
                    .as("Quiesce has a licence that nobody chose")
                    .isFalse();
            assertThat(notifications).contains("COMMERCIAL TERMS", "## HeroDevs NES License", "INRIA", "h2-2.");
            for (JsonNode part : sbom.get("components").findParents("publisher")) {
                if (part.get("publisher").asText().startsWith("HeroDevs")) {
                    assertThat(notifications)
                            .contains("@license %s@%s\n"
                                    .formatted(
                                            part.get("name").asText(),
                                            part.get("version").asText()));
                }
            }
        }
    }
}
