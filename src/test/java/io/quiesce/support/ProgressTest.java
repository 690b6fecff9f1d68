package io.quiesce.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestIdentifier;

class ProgressTest {

    private static final Map<String, String> TO_FILES = Map.of("test.logs", "target/reports");
    private static final TestExecutionResult PASSED = TestExecutionResult.successful();
    private static final TestExecutionResult FAILED = TestExecutionResult.failed(
            new IllegalStateException("Failed to load ApplicationContext", new ArithmeticException("port\nin use")));

    private static TestIdentifier node(UniqueId id, String name, TestSource source, TestDescriptor.Type type) {
        return TestIdentifier.from(new AbstractTestDescriptor(id, name, source) {
            @Override
            public Type getType() {
                return type;
            }
        });
    }

    private static List<String> printed(Map<String, String> values, int seconds, TestExecutionResult result) {
        UniqueId id = UniqueId.forEngine("junit-jupiter").append("class", "Runs");
        TestIdentifier type = node(id, "Runs", ClassSource.from(Runs.class), TestDescriptor.Type.CONTAINER);
        TestIdentifier test = node(id.append("method", "starts"), "starts()", null, TestDescriptor.Type.TEST);
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        Properties settings = new Properties();
        settings.putAll(values);
        AtomicLong nanos = new AtomicLong();
        Progress progress = new Progress(new PrintStream(console, true, UTF_8), settings, nanos::get);

        progress.executionStarted(type);
        progress.executionStarted(test);
        nanos.set(Duration.ofSeconds(seconds).toNanos());
        progress.executionFinished(test, result);
        progress.executionFinished(type, PASSED);
        return console.toString(UTF_8).lines().toList();
    }

    @Test
    void onlyAClassThatTakesAWhileGetsALine() {
        assertThat(printed(TO_FILES, 2, PASSED)).isEmpty();
        assertThat(printed(TO_FILES, 12, PASSED)).containsExactly("   12 s     1 tests  Runs");
    }

    @Test
    void aFailureShowsItsRootCauseAndNamesItsLog() {
        assertThat(printed(TO_FILES, 0, FAILED))
                .containsExactly(
                        "FAILED io.quiesce.support.Runs: starts()",
                        "  cause: java.lang.ArithmeticException: port in use",
                        "  log:   target/reports/io.quiesce.support.Runs-output.txt");
    }

    @Test
    void theLogOfAPartHasItsSuffix() {
        assertThat(printed(Map.of("test.logs", "reports", "surefire.reportNameSuffix", "ssh"), 0, FAILED))
                .contains("  log:   reports/io.quiesce.support.Runs-ssh-output.txt");
    }

    @Test
    void anIdeAndTheMutationTestsGetNothing() {
        assertThat(printed(Map.of(), 12, FAILED)).isEmpty();
    }
}
