package io.quiesce.app.cli.lint;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.manual.Page;
import io.quiesce.support.Part;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Runs the manual's CI job with the packaged jar, in a repository without keys or secrets. */
@Tag(Part.PROGRAMS)
class CiExampleIT {

    @TempDir
    private Path repository;

    private final Map<String, String> environment = new HashMap<>();

    private record Job(int exitCode, String log) {}

    @BeforeEach
    void checkOut() throws IOException {
        Files.writeString(repository.resolve("inventory.yml"), """
                quiesce:
                  ssh: { identity: /absent/key, known-hosts: /absent/known_hosts }
                  clusters:
                    - name: ceph
                      stack: ceph
                      nodes:
                        - name: ce-1
                          address: 127.0.0.1
                          roles: [mon, osd]
                          power: { ipmi: { address: 127.0.0.1, user: a, password-file: /absent/bmc } }
                """);
        Files.copy(
                Path.of("processes/ceph-shutdown.bpmn"),
                Files.createDirectory(repository.resolve("runbooks")).resolve("mine.bpmn"));
        edit("runbooks/mine.bpmn", "\"ceph-shutdown\"", "\"ceph-shutdown-mine\"");
    }

    @Test
    void passesAndWritesNothing() throws Exception {
        Job job = job();

        assertThat(job.exitCode()).as(job.log()).isZero();
        assertThat(job.log()).contains("is valid", "No errors");
        try (Stream<Path> files = Files.list(repository)) {
            assertThat(files).hasSize(2);
        }
    }

    /** From three processors on, the JDK runs tasks in a shared pool whose class loader does not see into the jar. */
    @Test
    void passesOnALargerMachine() throws Exception {
        environment.put("JDK_JAVA_OPTIONS", "-XX:ActiveProcessorCount=8");

        Job job = job();

        assertThat(job.exitCode()).as(job.log()).isZero();
    }

    @Test
    void failsOnAFaultyDiagram() throws Exception {
        edit("runbooks/mine.bpmn", "${surveyHosts}", "${surveyHost}");

        Job job = job();

        assertThat(job.exitCode()).as(job.log()).isEqualTo(1);
        assertThat(job.log()).containsPattern("mine.bpmn, Task_\\w+ \\[unknown-step]");
    }

    @Test
    void failsOnAFaultyInventory() throws Exception {
        edit("inventory.yml", "roles", "rolls");

        Job job = job();

        assertThat(job.exitCode()).as(job.log()).isEqualTo(1);
        assertThat(job.log()).contains("line 9", "rolls");
    }

    private void edit(String name, String from, String to) throws IOException {
        Path file = repository.resolve(name);
        Files.writeString(file, Files.readString(file).replace(from, to));
    }

    private Job job() throws IOException, InterruptedException {
        String block = Page.read(Path.of("docs/edit-runbooks.md"))
                .section("### Check in your CI")
                .split("```(yaml)?")[1];
        Map<String, Map<String, List<String>>> jobs = new Yaml().load(block);
        ProcessBuilder shell = new ProcessBuilder(
                        "sh", "-ec", String.join("\n", jobs.get("quiesce").get("script")))
                .directory(repository.toFile())
                .redirectErrorStream(true);
        shell.environment().clear();
        shell.environment()
                .put(
                        "PATH",
                        Path.of(System.getProperty("java.home"), "bin") + File.pathSeparator + System.getenv("PATH"));
        shell.environment().put("QUIESCE_JAR", System.getProperty("packagedJar"));
        shell.environment().putAll(environment);
        Process process = shell.start();
        String log = new String(process.getInputStream().readAllBytes());
        return new Job(process.waitFor(), log);
    }
}
