package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.engines.Forked;
import io.quiesce.scenario.engines.LeftBehind;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An unusable configuration stops the application's start with a plain message and no stack trace. */
@Tag(Part.BROWSER)
class RefusedStartIT {

    private static final Path INVENTORY =
            Path.of("src/test/resources/engine/inventory.yml").toAbsolutePath();

    @TempDir
    Path directory;

    @Test
    void theFolderToWatchIsNotThere() {
        Path missing = directory.resolve("runbooks");

        try (Forked engine = Forked.start(
                directory,
                "engine",
                List.of(
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--spring.datasource.url=jdbc:h2:mem:refused-start",
                        "--quiesce.inventory=" + INVENTORY,
                        "--quiesce.runbooks=" + missing))) {
            assertThat(engine.awaitEnd()).as(engine.output()).isEqualTo(1);

            assertThat(engine.output())
                    .contains(
                            "quiesce.runbooks is '" + missing + "', expected a folder that can be read, with diagrams"
                                    + " (*.bpmn) and forms (*.form): it does not exist.",
                            "Create the folder, or correct or remove --quiesce.runbooks, and start again.")
                    .doesNotContain("\tat ", "Caused by");
        }
    }

    @Test
    void theLabWouldStartOnADatabaseOfRealHosts() {
        List<String> always = List.of(
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--spring.datasource.url=" + Forked.database(directory),
                "--quiesce.lab-directory=" + directory.resolve("lab"));
        try (Forked real = Forked.start(directory, "real", with(always, "--quiesce.inventory=" + INVENTORY))) {
            real.awaitPort();
        }

        try (Forked lab = Forked.start(directory, "lab", always)) {
            assertThat(lab.awaitEnd()).as(lab.output()).isEqualTo(1);

            assertThat(lab.output())
                    .contains(
                            "the database jdbc:h2:durable:async:" + directory.resolve("db") + " has been in use",
                            "--quiesce.inventory=…",
                            "--quiesce.lab-database=true")
                    .doesNotContain("\tat ", "Caused by");
        }
        try (Forked declared = Forked.start(directory, "declared", with(always, "--quiesce.lab-database"))) {
            assertThat(declared.awaitPort()).isPositive();
        }
    }

    @Test
    void theLabStartsOnTheFileThatItLeftInAnEarlierRelease() throws IOException {
        Path before = Files.createDirectories(directory.resolve("before/lab")).getParent();
        LeftBehind.putInto(before, LeftBehind.FORMAT_1);

        try (Forked lab = Forked.start(
                directory,
                "lab",
                List.of(
                        "--server.port=0",
                        "--spring.datasource.url=" + Forked.database(before),
                        "--quiesce.lab-directory=" + directory.resolve("lab")))) {
            assertThat(lab.awaitPort()).isPositive();
        }
    }

    private static List<String> with(List<String> arguments, String another) {
        return Stream.concat(arguments.stream(), Stream.of(another)).toList();
    }
}
