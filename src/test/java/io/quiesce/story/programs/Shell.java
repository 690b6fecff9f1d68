package io.quiesce.story.programs;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptDelivery;
import io.quiesce.core.command.Target;
import io.quiesce.scenario.Unpacked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/** A real shell for a scripted host. Its PATH has only the programs that are named here, and so no real systemctl. */
final class Shell {

    private static final List<String> TOOLS =
            List.of("sh", "awk", "cat", "dirname", "grep", "head", "mkdir", "rm", "sleep");

    private final Path home;
    private final Map<String, String> environment;

    Shell(Path home, Map<String, String> environment, String... unpacked) throws IOException {
        this.home = home;
        this.environment = environment;
        Path bin = Files.createDirectories(home.resolve("bin"));
        for (String tool : TOOLS) {
            Files.createSymbolicLink(bin.resolve(tool), Path.of("/usr/bin", tool));
        }
        for (String program : unpacked) {
            Files.createSymbolicLink(bin.resolve(Path.of(program).getFileName()), Unpacked.program(program));
        }
    }

    void standIn(String program, String script) throws IOException {
        Path file = Files.writeString(home.resolve("bin").resolve(program), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    Exited run(Target target, Command command) {
        Command plain = ScriptDelivery.plain(target, command);
        return run(plain.line(), plain.input());
    }

    Exited run(String line, String input) {
        try {
            Path in = Files.writeString(Files.createTempFile(home, "in", ""), input);
            Path out = Files.createTempFile(home, "out", "");
            Path error = Files.createTempFile(home, "error", "");
            Process process = shell(line)
                    .redirectInput(in.toFile())
                    .redirectOutput(out.toFile())
                    .redirectError(error.toFile())
                    .start();
            int code = process.onExit().join().exitValue();
            return new Exited(code, Output.of(Files.readString(out)), Output.of(Files.readString(error)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Process daemon(String line) {
        try {
            return shell("exec " + line)
                    .redirectErrorStream(true)
                    .redirectOutput(home.resolve("daemon.log").toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ProcessBuilder shell(String line) {
        ProcessBuilder process = new ProcessBuilder("/bin/sh", "-c", line).directory(home.toFile());
        process.environment().clear();
        process.environment().putAll(environment);
        process.environment()
                .putAll(Map.of(
                        "PATH", home + "/bin", "HOME", home.toString(), "LD_LIBRARY_PATH", Unpacked.libraries()));
        return process;
    }
}
