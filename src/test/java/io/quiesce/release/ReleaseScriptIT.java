package io.quiesce.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code .ci/release} in a repository of its own, in which each program only notes its call. */
@Tag(Part.PROGRAMS)
class ReleaseScriptIT {

    private static final List<String> PROGRAMS = List.of(
            "bin/mvn",
            ".ci/keycloak",
            ".ci/lint",
            ".ci/openssh",
            ".ci/pacemaker",
            ".ci/packages",
            ".ci/programs",
            ".ci/release-table",
            ".ci/slapd",
            "src/test/clusters/run");

    @TempDir
    Path home;

    private Path repository;

    private record Result(int exitCode, String output) {}

    @BeforeEach
    void commitTheScript() throws Exception {
        repository = home.resolve("repository");
        for (String program : PROGRAMS) {
            Path file = repository.resolve(program);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "#!/bin/sh\ncall=\"${0##*/} $*\"\necho \"$call\" >>~/calls\n. ~/behaviour\n");
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }
        for (String file : List.of(".ci/release", ".ci/summary.py")) {
            Files.copy(Path.of(file), repository.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.createFile(repository.resolve("src/PagesBench.java"));
        when("nothing", "true");
        assertThat(shell("git init -q && git add . && git commit -qm first").exitCode())
                .isZero();
    }

    private void when(String call, String command) throws IOException {
        Files.writeString(home.resolve("behaviour"), "case $call in *'%s'*) %s ;; esac\n".formatted(call, command));
        Files.writeString(home.resolve("calls"), "");
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(home.resolve("calls"));
    }

    private Result shell(String line) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", line).directory(repository.toFile());
        shell.environment().clear();
        shell.environment().put("PATH", repository.resolve("bin") + ":" + System.getenv("PATH"));
        shell.environment().put("HOME", home.toString());
        Files.writeString(home.resolve(".gitconfig"), "[user]\nname = Test\nemail = test@example.org\n");
        Process process = shell.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output.replaceAll(" +", " "));
    }

    @Test
    void everyKindOfStageRunsAndPasses() throws Exception {
        Result all = shell(".ci/release");

        assertThat(all.exitCode()).as(all.output()).isZero();
        assertThat(all.output()).contains("mutation passed").doesNotContain("not run", "failed");
        assertThat(String.join("\n", calls()))
                .contains("release-table", "lint", "clean verify", "-Psimulation", "-Pmutation", "-Dit.test=PagesBench")
                .contains("run ceph\n", "run ceph --race", "keycloak");
        String parts = Files.readString(Path.of("pom.xml")).replaceFirst("(?s).*<part>(.*)</part>.*", "$1");
        assertThat(parts.split(","))
                .hasSizeGreaterThan(1)
                .allMatch(part -> all.output().contains("system-" + part + " passed"));
    }

    @Test
    void aFailedStageStopsNoOtherAndOnlyItRunsAgain() throws Exception {
        when("lint", "exit 1");
        Result first = shell(".ci/release");
        when("nothing", "true");

        Result second = shell(".ci/release");

        assertThat(first.exitCode()).isOne();
        assertThat(first.output()).contains("lint failed", "verify passed");
        assertThat(second.exitCode()).isZero();
        assertThat(calls()).containsExactly("lint ");
    }

    @Test
    void anInterruptedStageHasNotRunAndIsResumed() throws Exception {
        when("clean verify", "kill 0");
        Result interrupted = shell("setsid --wait .ci/release");
        when("nothing", "true");

        shell(".ci/release");

        assertThat(interrupted.exitCode()).isEqualTo(130);
        assertThat(interrupted.output()).contains("lint passed", "verify not run", "mutation not run");
        assertThat(calls()).first().asString().contains("clean verify");
    }

    @Test
    void aSkippedTestIsCountedAndIsNoSuccess() throws Exception {
        when(
                "-Dpart=ssh",
                "mkdir -p target/failsafe-reports; "
                        + "echo '<testsuite tests=\"1\" skipped=\"0\"><testcase/>%s</testsuite>' >%s"
                                .formatted(
                                        "<testcase><skipped/></testcase>".repeat(2),
                                        "target/failsafe-reports/TEST-a.xml"));

        Result result = shell(".ci/release system-ssh mutation");

        assertThat(result.exitCode()).isOne();
        assertThat(result.output()).contains("system-ssh passed, 2 skipped (", "mutation passed (", "lint not run");
    }

    @Test
    void aResultCountsOnlyForItsCommit() throws Exception {
        shell(".ci/release lint");
        String tested = shell("git rev-parse --short=10 HEAD").output().strip();

        Result later = shell("git commit -qm second --allow-empty && .ci/release --table");

        assertThat(later.output()).contains("lint not run; passed on " + tested);
        assertThat(shell("git status --porcelain").output()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "true, 0, ''",
        "sed -i d CONTRIBUTING.md, 1, lacks release 1.0.0",
        "sed -i s/V10/V9/ CONTRIBUTING.md, 1, migrations up to V10",
        "sed -i s/1.0.0/0.9.0/ CONTRIBUTING.md CHANGELOG.md, 1, is not release 0.9.0",
        "sed -i s/1.1.0/Unreleased/ CHANGELOG.md, 1, must begin with 1.1.0"
    })
    void theTableOfReleasesMustMatchTheHistory(String edit, int exitCode, String message) throws Exception {
        Files.copy(Path.of(".ci/release-table"), repository.resolve(".ci/real-table"));
        shell("""
                mkdir src/main && touch src/main/V9__tables.sql && echo '"V10__index"' >src/main/Index.java
                echo '  <version>1.0.0</version>' >pom.xml && git add . && git commit -qm release
                printf '| 1.0.0 | `%s` | V10 |\\n' $(git rev-parse --short HEAD) >CONTRIBUTING.md
                printf '## %s (date)\\n' 1.1.0 1.0.0 >CHANGELOG.md && sed -i s/1.0.0/1.1.0/ pom.xml
                """);

        Result result = shell(edit + " && bash .ci/real-table");

        assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
        assertThat(result.output()).contains(message);
    }

    @Test
    void anUnknownStageRunsNothing() throws Exception {
        Result result = shell(".ci/release lint simulatoin");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.output()).contains("'simulatoin'", "simulation");
        assertThat(calls()).isEmpty();
    }
}
