package io.quiesce.remote.secrets;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.basics.Durations;
import io.quiesce.core.basics.SecretMask;
import io.quiesce.inventory.SecretSource.SecretCommand;
import io.quiesce.remote.secrets.SecretUnavailableException.Fault;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs the command that prints a secret. */
final class StoreCommand {

    private static final int NOT_FOUND = 127;
    private static final int SHOWN_ERROR_CHARACTERS = 500;
    private static final ThreadFactory READERS = DaemonThreads.named("quiesce-secret-output");

    private StoreCommand() {}

    /**
     * Returns the standard output, of which it keeps one byte more than {@link SecretFetcher#MAX_BYTES}.
     *
     * @param subject names the command in a message
     */
    static byte[] run(SecretCommand command, Map<String, String> environment, Duration timeout, String subject)
            throws SecretUnavailableException {
        long end = System.nanoTime() + timeout.toNanos();
        Process process = start(command, environment, subject);
        CompletableFuture<byte[]> out = readInBackground(process.getInputStream());
        CompletableFuture<byte[]> err = readInBackground(process.getErrorStream());
        try {
            if (!process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new TimeoutException();
            }
            int code = process.exitValue();
            if (code != 0) {
                throw new SecretUnavailableException(
                        code == NOT_FOUND ? Fault.MISSING : Fault.FAILED,
                        "%s ended with exit code %d%s"
                                .formatted(subject, code, code == NOT_FOUND ? " (program not found)" : ""),
                        tail(err));
            }
            return out.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            kill(process);
            throw new SecretUnavailableException(
                    Fault.TIMED_OUT, "%s did not end within %s".formatted(subject, Durations.text(timeout)));
        } catch (InterruptedException e) {
            kill(process);
            Thread.currentThread().interrupt();
            throw new SecretUnavailableException(Fault.INTERRUPTED, subject + " was interrupted");
        } catch (ExecutionException e) {
            throw new SecretUnavailableException(
                    Fault.UNREADABLE, "the output of %s cannot be read".formatted(subject));
        }
    }

    private static Process start(SecretCommand command, Map<String, String> environment, String subject)
            throws SecretUnavailableException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", command.line())
                .directory(command.folder().toFile())
                .redirectInput(new File("/dev/null"));
        builder.environment().putAll(environment);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new SecretUnavailableException(
                    Fault.UNREADABLE, "%s cannot be started in %s".formatted(subject, command.folder()));
        }
    }

    /** Reads on a thread of its own, because a full pipe would stop the program. */
    private static CompletableFuture<byte[]> readInBackground(InputStream stream) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (stream) {
                        byte[] kept = stream.readNBytes(SecretFetcher.MAX_BYTES + 1);
                        stream.transferTo(OutputStream.nullOutputStream());
                        return kept;
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                task -> READERS.newThread(task).start());
    }

    private static String tail(CompletableFuture<byte[]> err) {
        byte[] bytes = err.exceptionally(unread -> new byte[0])
                .completeOnTimeout(new byte[0], 1, TimeUnit.SECONDS)
                .join();
        String text = SecretMask.KNOWN.hide(new String(bytes, StandardCharsets.UTF_8).strip());
        return text.substring(Math.max(0, text.length() - SHOWN_ERROR_CHARACTERS));
    }

    private static void kill(Process process) {
        Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
    }
}
