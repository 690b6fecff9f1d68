package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Calls {@code java -jar quiesce.jar} without any JVM option, as a user does. */
final class PackagedJar {

    /** @param output standard output and error together */
    record Call(int exitCode, String output, Duration took) {}

    private PackagedJar() {}

    static Call call(Path folder, String... args) throws IOException, InterruptedException {
        return call(Path.of(System.getProperty("packagedJar")), folder, args);
    }

    static Call call(Path jar, Path folder, String... args) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-jar", jar.toString()));
        line.addAll(List.of(args));
        Path output = Files.createTempFile("quiesce-", ".log");
        long begunNanos = System.nanoTime();
        Process process = new ProcessBuilder(line)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).as("%s ends", line).isTrue();
            Duration took = Duration.ofNanos(System.nanoTime() - begunNanos);
            return new Call(process.exitValue(), Files.readString(output), took);
        } finally {
            process.destroyForcibly();
            Files.delete(output);
        }
    }
}
