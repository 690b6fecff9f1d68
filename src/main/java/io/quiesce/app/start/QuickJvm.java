package io.quiesce.app.start;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * Runs a command in a second JVM without the optimising compiler. That compiler keeps a whole core busy, and a command
 * ends before it pays off. A jar cannot carry options for the JVM.
 */
final class QuickJvm {

    private QuickJvm() {}

    /** Returns the exit code. Returns empty, having run nothing, if this JVM has options or no second one starts. */
    static OptionalInt run(String... args) {
        String jar = System.getProperty("java.class.path");
        boolean isOneJar = jar.endsWith(".jar") && !jar.contains(File.pathSeparator);
        if (!isOneJar
                || !ManagementFactory.getRuntimeMXBean().getInputArguments().isEmpty()) {
            return OptionalInt.empty();
        }
        List<String> line = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xms512m",
                // otherwise loading the classes causes full collections
                "-XX:MetaspaceSize=128m",
                "-jar",
                jar));
        line.addAll(List.of(args));
        try {
            Process second = new ProcessBuilder(line).inheritIO().start();
            Runtime.getRuntime().addShutdownHook(new Thread(second::destroy));
            return OptionalInt.of(second.onExit().join().exitValue());
        } catch (IOException notStarted) {
            return OptionalInt.empty();
        }
    }
}
