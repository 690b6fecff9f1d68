package io.quiesce.scenario.engines;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The application in a process of its own, as it is delivered: 512 MiB of heap, none of the tests' classes. */
public final class Forked implements AutoCloseable {

    private static final Duration START = Duration.ofMinutes(3);
    private static final Pattern PAGES = Pattern.compile("http://(?:localhost|127\\.0\\.0\\.1):(\\d+)/(?:camunda|lab)");
    private static final Duration GRACE = Duration.ofSeconds(30);

    private final Process process;
    private final Path output;
    private final long begunNanos = System.nanoTime();

    private Forked(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /** Starts the lab alone, at this pace, in the folder {@code lab}. */
    public static Forked lab(Path directory, double pace) {
        return start(directory, "lab", List.of("lab", "--directory=lab", "--port=0", "--pace=" + pace));
    }

    /** Starts an engine for the lab in this directory, with its database in the same directory. */
    public static Forked engine(Path directory, String... settings) {
        return engine(directory, List.of(), List.of(), settings);
    }

    /** Starts an engine on the given database. */
    static Forked engineOn(Path directory, String database, String... settings) {
        return engineOn(directory, database, List.of(), List.of(), settings);
    }

    /**
     * Starts an engine with additions to its JVM.
     *
     * @param properties JVM options in command line form
     * @param beside additional jars for the class path
     */
    public static Forked engine(Path directory, List<String> properties, List<Path> beside, String... settings) {
        return engineOn(directory, database(directory), properties, beside, settings);
    }

    public static Forked engineOn(
            Path directory, String database, List<String> properties, List<Path> beside, String... settings) {
        List<String> arguments = new ArrayList<>(List.of(
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--spring.datasource.url=" + database,
                "--quiesce.inventory=" + directory.resolve("lab/inventory.yml"),
                "--quiesce.lab=true"));
        arguments.addAll(List.of(settings));
        return start(directory, "engine", properties, beside, arguments);
    }

    public static String database(Path directory) {
        return "jdbc:h2:file:" + directory.resolve("db") + ";DB_CLOSE_ON_EXIT=FALSE";
    }

    /** Opens the engine's database. Use it only while no engine runs. */
    public static JdbcClient jdbc(Path directory) {
        return JdbcClient.create(new DriverManagerDataSource(database(directory), "sa", ""));
    }

    public static Forked start(Path directory, String name, List<String> arguments) {
        return start(directory, name, List.of(), List.of(), arguments);
    }

    /** Another release of the application, packaged. */
    static Forked jar(Path jar, Path directory, String name, List<String> arguments) {
        return process(directory, name, List.of("-jar", jar.toString()), arguments);
    }

    public static Forked start(
            Path directory, String name, List<String> properties, List<Path> beside, List<String> arguments) {
        return process(directory, name, Launch.program(properties, beside), arguments);
    }

    private static Forked process(Path directory, String name, List<String> program, List<String> arguments) {
        // Without the optimising compiler the code cache is 48 MB by default, which a long scenario fills.
        List<String> options =
                new ArrayList<>(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=240m"));
        options.addAll(program);
        options.addAll(arguments);
        return withOptions(directory, name, options);
    }

    /** Starts Java with exactly these options and arguments. */
    static Forked withOptions(Path directory, String name, List<String> options) {
        List<String> line = new ArrayList<>(List.of(Launch.java()));
        line.addAll(options);
        return command(directory, name, line);
    }

    /** Starts a program that is Quiesce, or replaces itself with it. */
    public static Forked command(Path directory, String name, List<String> line) {
        try {
            Path output = Files.createTempFile(directory, name + "-", ".log");
            ProcessBuilder builder = new ProcessBuilder(line);
            // as in config/application.properties, which a forked engine does not see
            builder.environment().put("QUIESCE_SCHEDULE_ENABLED", "false");
            builder.environment().put("QUIESCE_STATUS_AFTERRUNS", "false");
            Process process = builder.directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            return new Forked(process, output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the process prints its address, and returns the port. */
    public int awaitPort() {
        return await().atMost(START)
                .pollInterval(Duration.ofMillis(20))
                .until(
                        () -> {
                            int port = portSoFar();
                            if (port == 0 && !process.isAlive()) {
                                throw new AssertionError("it ended with " + process.exitValue() + ":\n" + output());
                            }
                            return port;
                        },
                        port -> port > 0);
    }

    /** Returns the HTTP port, or 0 until the process has printed it. */
    public int portSoFar() {
        Matcher matcher = PAGES.matcher(output());
        return matcher.find() ? Integer.parseInt(matcher.group(1)) : 0;
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public Duration sinceBegun() {
        return Duration.ofNanos(System.nanoTime() - begunNanos);
    }

    /** Returns the CPU time of all threads. */
    public Duration onProcessor() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Returns the peak resident memory. Works on Linux only, like the lab. */
    public long mostResidentMiB() {
        return mostResidentMiB(process.toHandle());
    }

    static long mostResidentMiB(ProcessHandle process) {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + process.pid() + "/status"))) {
            return lines.filter(line -> line.startsWith("VmHWM:"))
                            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                            .findFirst()
                            .orElse(0)
                    / 1024;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public long pid() {
        return process.pid();
    }

    /** Suspends the process with SIGSTOP. */
    void freeze() {
        signal("STOP");
    }

    void thaw() {
        signal("CONT");
    }

    private void signal(String name) {
        try {
            int code = new ProcessBuilder("kill", "-" + name, Long.toString(pid()))
                    .start()
                    .onExit()
                    .join()
                    .exitValue();
            if (code != 0) {
                throw new AssertionError("kill -" + name + " ended with " + code);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the process exits by itself, and returns its exit code. */
    public int awaitEnd() {
        await().atMost(START).pollInterval(Duration.ofMillis(50)).until(() -> !process.isAlive());
        return process.exitValue();
    }

    @Override
    public String toString() {
        return output.toString();
    }

    /** SIGKILL: no hook runs, nothing is written any more. */
    public void kill() {
        process.destroyForcibly();
        ended();
    }

    /** Asks the process to exit, and kills it if it does not do so in time. */
    @Override
    public void close() {
        process.destroy();
        if (!ended()) {
            kill();
        }
    }

    private boolean ended() {
        try {
            return process.waitFor(GRACE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
