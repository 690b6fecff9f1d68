package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ImportsTest {

    // also matches an import inside a function, and the quoted names of the modules that seed.py imports
    private static final Pattern IMPORT = Pattern.compile("(?m)(?:^ *(?:import|from) |\"(?=seed_))(\\w+)");

    @Test
    void theSeedsAndStandInsImportEachOtherInNoCircle() throws IOException {
        Map<String, List<String>> imports = importsOfModulesBeside("/lab/seed.py");
        imports.putAll(importsOfModulesBeside("/lab/standins/launch.py"));
        assertThat(imports.get("services")).contains("node_state", "clock");
        assertThat(imports.get("seed")).contains("seed_vxvm");

        // remove the modules layer by layer, from the bottom
        boolean removed = true;
        while (removed) {
            removed = imports.values().removeIf(names -> names.stream().noneMatch(imports::containsKey));
        }

        assertThat(imports).as("modules in a circle, or above one").isEmpty();
    }

    private static Map<String, List<String>> importsOfModulesBeside(String resource) throws IOException {
        Map<String, List<String>> imports = new TreeMap<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(SimulatedCluster.resource(resource).getParent(), "*.py")) {
            for (Path file : files) {
                imports.put(
                        file.getFileName().toString().replace(".py", ""),
                        IMPORT.matcher(Files.readString(file))
                                .results()
                                .map(match -> match.group(1))
                                .toList());
            }
        }
        return imports;
    }
}
