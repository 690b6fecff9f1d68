package io.quiesce.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs of the lab's nodes hold absolute paths, which do not last. */
@Tag(Part.LAB)
class MovedLabIT {

    @TempDir
    Path directory;

    @Test
    void theLabKeepsItsStateAndWorksAfterAMoveAndAnUpgradeOfPython() throws IOException {
        Path before = directory.resolve("before");
        Path after = directory.resolve("moved here");
        Lab.start(before, new LabOptions(0.05)).close();
        Files.writeString(before.resolve("hosts-lab/db-1/home/note"), "kept");
        Files.move(before, after);

        Lab.start(after, new LabOptions(0.05)).close();

        assertThat(filesThatName(before.toString(), after)).isEmpty();
        assertThat(after.resolve("hosts-lab/db-1/home/note")).hasContent("kept");

        Path program = after.resolve("hosts-lab/db-1/bin/systemctl");
        String working = Files.readString(program);
        Files.writeString(program, working.replaceFirst("#!\\S+", "#!/usr/bin/python3.0"));
        Files.writeString(program.resolveSibling(".seeded"), "the digest with that Python");

        Lab.start(after, new LabOptions(0.05)).close();

        assertThat(program).hasContent(working);
    }

    /** Python itself renews its compiled files. */
    private static List<Path> filesThatName(String text, Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .filter(file -> !file.toString().endsWith(".pyc") && isSmallAndHas(file, text))
                    .limit(5)
                    .toList();
        }
    }

    private static boolean isSmallAndHas(Path file, String text) {
        try {
            return Files.size(file) < 100_000
                    && Files.readString(file, StandardCharsets.ISO_8859_1).contains(text);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
