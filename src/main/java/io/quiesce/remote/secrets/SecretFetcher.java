package io.quiesce.remote.secrets;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.basics.TextFile;
import io.quiesce.core.basics.TextFile.NotTextException;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SecretSource.SecretCommand;
import io.quiesce.inventory.SecretSource.SecretFile;
import io.quiesce.inventory.SecretSource.SecretVariable;
import io.quiesce.remote.secrets.SecretUnavailableException.Fault;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches secrets, and adds each to {@link SecretMask#KNOWN}. Thread-safe.
 *
 * <p>A file is read each time. A command's value is reused for 30 seconds, so that a step on many nodes asks the store
 * once. If the command fails later, its last value is used: the store may run on the storage that was just shut down.
 */
public final class SecretFetcher {

    /** Keeps the environment of a command within what {@code ps} prints of it. */
    static final int MAX_BYTES = 16 * 1024;

    static final Duration REUSE = Duration.ofSeconds(30);
    static final Duration REUSE_OF_FAILURE = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String SECRET = "secret";

    private final Map<String, String> environment;
    private final Duration timeout;
    private final LongSupplier nanoTime;
    private final Map<List<Object>, LastFetch> commands = new ConcurrentHashMap<>();

    /** @param environment usually {@code System.getenv()} */
    public SecretFetcher(Map<String, String> environment) {
        this(environment, TIMEOUT, System::nanoTime);
    }

    /** @param timeout how long a command may take */
    public SecretFetcher(Map<String, String> environment, Duration timeout, LongSupplier nanoTime) {
        this.environment = Map.copyOf(environment);
        this.timeout = timeout;
        this.nanoTime = nanoTime;
    }

    /**
     * Fetches a password or passphrase: a variable, or the first line of a file or of a command's output.
     *
     * @param noun what a message calls it, such as {@code password}
     */
    public String fetchFirstLine(SecretSource source, String noun) throws SecretUnavailableException {
        return fetch(source, noun, false);
    }

    /** Fetches a value for commands. It may have several lines; the line ends at its end are dropped. */
    public String fetchWhole(SecretSource source) throws SecretUnavailableException {
        String value = fetch(source, SECRET, true);
        if (!SecretMask.isLongEnough(value)) {
            throw new SecretUnavailableException(
                    Fault.TOO_SHORT,
                    "it is too short to be masked, expected %d characters besides blanks, quotes and backslashes"
                            .formatted(SecretMask.MIN_LENGTH));
        }
        return value;
    }

    /** Makes the next {@link #fetchWhole} ask the store, however fresh its last answer is. */
    void outdate(SecretSource source) {
        Optional.ofNullable(commands.get(List.of(source, SECRET, true)))
                .ifPresent(last -> last.validUntil = nanoTime.getAsLong());
    }

    /** Says why a command failed when {@link #fetchWhole} last ran it; empty if it did not. */
    public Optional<String> outage(SecretSource source) {
        return Optional.ofNullable(commands.get(List.of(source, SECRET, true)))
                .map(last -> last.failure)
                .map(SecretUnavailableException::why);
    }

    /** Looks up one of a cluster's secrets. */
    public static SecretSource source(Map<String, SecretSource> secrets, String name)
            throws SecretUnavailableException {
        SecretSource source = secrets.get(name);
        if (source == null) {
            throw new SecretUnavailableException(
                    Fault.MISSING,
                    secrets.isEmpty()
                            ? "the inventory has no secrets for this cluster"
                            : "the inventory names only " + String.join(", ", new TreeSet<>(secrets.keySet())));
        }
        return source;
    }

    private String fetch(SecretSource source, String noun, boolean whole) throws SecretUnavailableException {
        if (source instanceof SecretVariable variable) {
            String value = environment.getOrDefault(variable.name(), "");
            if (value.isEmpty()) {
                throw new SecretUnavailableException(
                        environment.containsKey(variable.name()) ? Fault.EMPTY : Fault.MISSING,
                        "the variable %s, which should hold the %s, is not set or is empty"
                                .formatted(variable.name(), noun));
            }
            return accepted(value, "the variable " + variable.name());
        }
        if (source instanceof SecretFile file) {
            String subject = "the %s file %s".formatted(noun, file.file());
            return value(read(file.file(), subject), whole, subject);
        }
        String subject = "the %s command".formatted(noun);
        return commands.computeIfAbsent(List.of(source, noun, whole), any -> new LastFetch())
                .get(subject, () -> {
                    byte[] out = StoreCommand.run((SecretCommand) source, environment, timeout, subject);
                    return value(out, whole, "the output of " + subject);
                });
    }

    private static byte[] read(Path file, String subject) throws SecretUnavailableException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            // opening a pipe would wait for ever
            throw new SecretUnavailableException(Fault.UNREADABLE, subject + " cannot be read (not a regular file)");
        }
        try (InputStream input = Files.newInputStream(file)) {
            return input.readNBytes(MAX_BYTES + 1);
        } catch (NoSuchFileException e) {
            throw new SecretUnavailableException(Fault.MISSING, subject + " is not there");
        } catch (IOException e) {
            throw new SecretUnavailableException(
                    Fault.UNREADABLE,
                    "%s cannot be read (%s)".formatted(subject, e.getClass().getSimpleName()));
        }
    }

    private static String value(byte[] bytes, boolean whole, String subject) throws SecretUnavailableException {
        if (bytes.length > MAX_BYTES) {
            throw new SecretUnavailableException(
                    Fault.TOO_LARGE, "%s is larger than %d KiB".formatted(subject, MAX_BYTES >> 10));
        }
        String text;
        try {
            text = TextFile.decode(bytes);
        } catch (NotTextException e) {
            throw new SecretUnavailableException(Fault.NOT_TEXT, subject + " is " + e.getMessage());
        }
        return whole
                ? accepted(text.replaceFirst("(?<![\r\n])[\r\n]++\\z", ""), subject)
                : accepted(text.lines().findFirst().orElse(""), "the first line of " + subject);
    }

    private static String accepted(String value, String subject) throws SecretUnavailableException {
        if (value.isEmpty()) {
            throw new SecretUnavailableException(Fault.EMPTY, subject + " is empty");
        }

        SecretMask.KNOWN.add(value);
        return value;
    }

    private interface Fetch {
        String run() throws SecretUnavailableException;
    }

    /** The cached result of one secret command. Concurrent callers wait, so the command runs once for all of them. */
    private final class LastFetch {

        private final ReentrantLock lock = new ReentrantLock();
        private @Nullable String value;
        private volatile @Nullable SecretUnavailableException failure;
        private volatile long validUntil = nanoTime.getAsLong();

        String get(String subject, Fetch fetch) throws SecretUnavailableException {
            try {
                lock.lockInterruptibly();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new SecretUnavailableException(Fault.INTERRUPTED, subject + " was interrupted");
            }
            try {
                if (nanoTime.getAsLong() - validUntil >= 0) {
                    renew(fetch);
                }
                if (value == null) {
                    throw Objects.requireNonNull(failure);
                }
                return value;
            } finally {
                lock.unlock();
            }
        }

        private void renew(Fetch fetch) throws SecretUnavailableException {
            try {
                value = fetch.run();
                failure = null;
            } catch (SecretUnavailableException e) {
                if (e.fault() == Fault.INTERRUPTED) {
                    throw e;
                }
                failure = e;
            }
            validUntil = nanoTime.getAsLong() + (value == null ? REUSE_OF_FAILURE : REUSE).toNanos();
        }
    }
}
