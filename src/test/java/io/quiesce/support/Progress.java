package io.quiesce.support;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.springframework.core.NestedExceptionUtils;

/**
 * Tells the console what Maven does not, once it writes the tests' output to files: each class that took a while, and
 * for each failure its root cause and the file with its log. Silent unless {@code test.logs} names the folder of these files.
 */
public final class Progress implements TestExecutionListener {

    private static final long MIN_SECONDS = 3;
    private static final int MAX_CAUSE = 300;

    private final PrintStream console;
    private final Properties settings;
    private final LongSupplier nanos;
    private final Map<TestIdentifier, Long> begun = new HashMap<>();
    private String testClass = "";
    private int tests;

    /** Maven has replaced {@code System.err}, but passes on what a JVM writes to the descriptor. */
    public Progress() {
        this(
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8),
                System.getProperties(),
                System::nanoTime);
    }

    Progress(PrintStream console, Properties settings, LongSupplier nanos) {
        this.console = console;
        this.settings = settings;
        this.nanos = nanos;
    }

    @Override
    public void executionStarted(TestIdentifier node) {
        outermostClass(node).ifPresent(type -> {
            testClass = type.getName();
            tests = 0;
            begun.put(node, nanos.getAsLong());
        });
        if (node.isTest()) {
            tests++;
        }
    }

    @Override
    public void executionFinished(TestIdentifier node, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            print("FAILED %s: %s%n  cause: %s%n  log:   %s"
                    .formatted(
                            testClass,
                            node.getDisplayName(),
                            result.getThrowable().map(Progress::rootCause).orElse("unknown"),
                            log()));
            // into that log, behind what led to it
            result.getThrowable().filter(any -> isActive()).ifPresent(Throwable::printStackTrace);
        }
        outermostClass(node).ifPresent(type -> {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(nanos.getAsLong() - begun.remove(node));
            if (seconds >= MIN_SECONDS) {
                print("%5d s %5d tests  %s".formatted(seconds, tests, type.getSimpleName()));
            }
        });
    }

    private boolean isActive() {
        return !settings.getProperty("test.logs", "").isEmpty();
    }

    private void print(String text) {
        if (isActive()) {
            console.println(text);
        }
    }

    private String log() {
        String suffix = settings.getProperty("surefire.reportNameSuffix", "");
        return "%s/%s%s-output.txt"
                .formatted(settings.getProperty("test.logs"), testClass, suffix.isEmpty() ? "" : "-" + suffix);
    }

    /** The outermost exception often says only that an application has failed to start. */
    private static String rootCause(Throwable failure) {
        String cause =
                NestedExceptionUtils.getMostSpecificCause(failure).toString().replaceAll("\\s+", " ");
        return cause.length() > MAX_CAUSE ? cause.substring(0, MAX_CAUSE) + " …" : cause;
    }

    private static Optional<Class<?>> outermostClass(TestIdentifier node) {
        boolean isBelowTheEngine = node.getUniqueIdObject().getSegments().size() == 2;
        return isBelowTheEngine && node.getSource().orElse(null) instanceof ClassSource source
                ? Optional.of(source.getJavaClass())
                : Optional.empty();
    }
}
