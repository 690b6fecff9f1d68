package io.quiesce.remote.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandSecrets;
import io.quiesce.core.command.Output;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launch of a change with a secret, in a real shell. */
class SecretLaunchTest {

    private static final String VALUE = "zq it's \\n \"$(ü)\"\r\n\n!";
    private static final Command CHANGE = Command.change(
                    "one", "printf '%s|' \"$QUIESCE_SECRET_A\"; cat", Duration.ofMinutes(2))
            .withInput("input")
            .withSecrets(new CommandSecrets(Map.of("A", VALUE), Set.of("ab12"), Set.of(), Optional.empty()));

    @TempDir
    Path home;

    private LaunchReply launch(ExecRequest request, String input) throws Exception {
        Path sudo = Files.writeString(home.resolve("sudo"), "#!/bin/sh\nshift; exec env -i PATH=\"$PATH\" \"$@\"\n");
        Files.setPosixFilePermissions(sudo, PosixFilePermissions.fromString("rwx------"));
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", request.line()).directory(home.toFile());
        builder.environment().merge("PATH", home.toString(), (path, first) -> first + ":" + path);
        Process shell = builder.start();
        try (OutputStream in = shell.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        return LaunchReply.of(
                shell.getInputStream().readAllBytes(), shell.getErrorStream().readAllBytes(), 1000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theValueArrivesButIsNeitherInTheLineNorInTheStoredInput(boolean sudo) throws Exception {
        ExecRequest request = new JobLaunch(CHANGE, sudo, 1000).request(Set.of());

        assertThat(launch(request, request.input()))
                .isEqualTo(new LaunchReply.JobExited(0, Output.of(VALUE + "|input"), Output.EMPTY, List.of("ab12")));
        assertThat(request.line()).doesNotContain("zq");
        assertThat(home.resolve(".quiesce/one/in")).hasContent("input");
    }

    @Test
    void nothingStartsWithHalfAValue() throws Exception {
        ExecRequest request = new JobLaunch(CHANGE.withInput(""), false, 1000).request(Set.of());

        assertThat(launch(request, request.input().strip())).isEqualTo(new LaunchReply.Silent());
        assertThat(home.resolve(".quiesce")).doesNotExist();
    }

    @Test
    void nothingStartsWithoutTheValue() throws Exception {
        CommandSecrets missing = new CommandSecrets(Map.of(), Set.of(), Set.of(), Optional.of("off"));
        ExecRequest request = new JobLaunch(CHANGE.withSecrets(missing), false, 1000).request(Set.of());

        assertThat(launch(request, request.input())).isEqualTo(new LaunchReply.JobAbsent());
        assertThat(home.resolve(".quiesce")).isEmptyDirectory();
    }
}
