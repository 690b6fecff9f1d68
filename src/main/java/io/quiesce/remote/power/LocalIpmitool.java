package io.quiesce.remote.power;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code ipmitool} on the host that runs Quiesce. */
final class LocalIpmitool implements Ipmitool {

    private static final int MAX_BYTES = 64 * 1024;
    /** The text by which Java's exception message reports ENOENT. */
    private static final Pattern NO_SUCH_FILE = Pattern.compile("error(=|: )2\\b");

    private static final Duration GRACE = Duration.ofSeconds(1);
    private static final ThreadFactory READERS = DaemonThreads.named("quiesce-ipmitool");

    /** The only environment variables that ipmitool inherits. The others may hold passwords. */
    private static final Set<String> HARMLESS = Set.of("PATH", "HOME");

    private final String program;

    LocalIpmitool(String program) {
        this.program = program;
    }

    @Override
    public CommandResult run(String id, List<String> arguments, Secret password, Duration limit) {
        long begin = System.nanoTime();
        Process process;
        try {
            process = start(arguments, password);
        } catch (IOException e) {
            String why = String.valueOf(e.getMessage());
            int code = NO_SUCH_FILE.matcher(why).find() ? NO_PROGRAM : NO_START;
            return new Exited(code, Output.EMPTY, Output.of(why));
        }
        close(process.getOutputStream());
        CompletableFuture<String> out = readInBackground(process.getInputStream());
        CompletableFuture<String> err = readInBackground(process.getErrorStream());
        boolean ended = false;
        try {
            ended = process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!ended) {
            kill(process);
            Duration after = Duration.ofNanos(System.nanoTime() - begin);
            return new TimedOut(after, Output.EMPTY, Output.EMPTY, -1);
        }
        return new Exited(process.exitValue(), output(out), output(err));
    }

    private Process start(List<String> arguments, Secret password) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(Stream.of(program), arguments.stream()).toList());
        Map<String, String> environment = builder.environment();
        environment.keySet().retainAll(HARMLESS);
        environment.put("LC_ALL", "C");
        environment.put("IPMI_PASSWORD", password.revealed());
        return builder.start();
    }

    private static void close(OutputStream input) {
        try {
            input.close();
        } catch (IOException e) {
            // the process has already exited and needs no input
        }
    }

    /** Read on a thread of its own: a full pipe would stop the program. */
    private static CompletableFuture<String> readInBackground(InputStream stream) {
        return CompletableFuture.supplyAsync(
                () -> text(stream), task -> READERS.newThread(task).start());
    }

    private static String text(InputStream stream) {
        try (stream) {
            String text = new String(stream.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
            stream.transferTo(OutputStream.nullOutputStream());
            return text;
        } catch (IOException e) {
            return "";
        }
    }

    /** Waits only briefly for the output, because a background child may keep the stream open after the exit. */
    private static Output output(CompletableFuture<String> text) {
        return Output.of(text.completeOnTimeout("", GRACE.toMillis(), TimeUnit.MILLISECONDS)
                .join());
    }

    /** Forcibly kills the process and all its descendants. */
    private static void kill(Process process) {
        Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public String toString() {
        return "the host that runs Quiesce";
    }
}
