package io.quiesce.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/**
 * Lets a class of the lab's own tests run only if the lab, a test of it or a library has changed since the whole class passed.
 *
 * <p>{@code src/test/lab-passed.txt} names the classes that passed, each with the digest of the lab at that time. A class
 * that passes writes its line itself; the file is committed with the change. With {@code -Pmatrix} they always run.
 */
public final class WhenTheLabChanges implements ExecutionCondition, TestWatcher, AfterAllCallback {

    private static final Path PASSED = Path.of("src/test/lab-passed.txt");

    private static final List<Path> LAB = Stream.of(
                    "pom.xml",
                    "src/lab",
                    "src/test/java/io/quiesce/lab",
                    "src/test/resources/ceph/answers",
                    "src/test/resources/lab",
                    "src/test/resources/lab-small",
                    "src/test/resources/outputs")
            .map(Path::of)
            .toList();

    private static final String NOW = digest();

    private static final Set<Method> PASSING = ConcurrentHashMap.newKeySet();
    private static final Set<Method> FAILING = ConcurrentHashMap.newKeySet();

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (Boolean.getBoolean("allTests")) {
            return ConditionEvaluationResult.enabled("all tests run");
        }
        String name = outermost(context.getRequiredTestClass()).getName();
        return NOW.equals(passed().get(name))
                ? ConditionEvaluationResult.disabled("the lab is as it was when " + name + " passed")
                : ConditionEvaluationResult.enabled("the lab has changed since " + name + " passed");
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
        PASSING.add(context.getRequiredTestMethod());
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        FAILING.add(context.getRequiredTestMethod());
    }

    @Override
    public void afterAll(ExtensionContext context) {
        Class<?> type = context.getRequiredTestClass();
        Set<Method> all = tests(type);
        if (type.equals(outermost(type))
                && PASSING.containsAll(all)
                && all.stream().noneMatch(FAILING::contains)) {
            writeDown(type.getName());
        }
    }

    private static Class<?> outermost(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return outer == null ? type : outermost(outer);
    }

    private static Set<Method> tests(Class<?> type) {
        Set<Method> all = new HashSet<>(
                AnnotationSupport.findAnnotatedMethods(type, Testable.class, HierarchyTraversalMode.TOP_DOWN));
        for (Class<?> inner : type.getDeclaredClasses()) {
            if (AnnotationSupport.isAnnotated(inner, Nested.class)) {
                all.addAll(tests(inner));
            }
        }
        return all;
    }

    private static Map<String, String> passed() {
        try {
            return Files.exists(PASSED) ? lines(Files.readString(PASSED)) : Map.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, String> lines(String text) {
        return text.lines()
                .map(line -> line.split(" "))
                .filter(words -> words.length == 2)
                .collect(Collectors.toMap(words -> words[0], words -> words[1], (one, other) -> other, TreeMap::new));
    }

    /** Locks the file, because test classes in other processes write it concurrently. */
    private static void writeDown(String name) {
        try (FileChannel file = FileChannel.open(
                        PASSED, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
                FileLock alone = file.lock()) {
            ByteBuffer content = ByteBuffer.allocate((int) file.size());
            while (content.hasRemaining() && file.read(content) >= 0) {
                // reads until the buffer is full
            }
            Map<String, String> passed = lines(new String(content.array(), StandardCharsets.UTF_8));
            passed.put(name, NOW);
            String text = passed.entrySet().stream()
                    .map(line -> line.getKey() + " " + line.getValue() + "\n")
                    .collect(Collectors.joining());
            file.truncate(0).position(0);
            file.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String digest() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (Path folder : LAB) {
                try (Stream<Path> files = Files.walk(folder)) {
                    for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                        digest.update(file.toString().replace('\\', '/').getBytes(StandardCharsets.UTF_8));
                        digest.update(Files.readAllBytes(file));
                    }
                }
            }
            return HexFormat.of().formatHex(digest.digest()).substring(0, 16);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
