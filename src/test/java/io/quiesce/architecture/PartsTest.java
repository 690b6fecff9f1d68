package io.quiesce.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.openvstorage.OneShutdownIT;
import io.quiesce.support.Part;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Each test runs in exactly one command, and there in exactly one part. */
class PartsTest {

    private static final List<String> SYSTEM = List.of(
            Part.STORIES,
            Part.LAB,
            Part.BROWSER,
            Part.PACKAGE,
            Part.POSTGRESQL,
            Part.SSH,
            Part.DIRECTORIES,
            Part.PROGRAMS,
            Part.UPGRADE,
            Part.CRASH);

    /** The tags that take a test out of the stories. */
    private static final List<String> BEFORE_STORIES = List.of(Part.BROWSER, Part.POSTGRESQL, Part.PROGRAMS);

    /** What starts a browser, a database server or an engine, or skips a test. */
    private static final Pattern BEYOND_THE_JVM =
            Pattern.compile("new RealBrowser|\\bPostgres\\.|@OnPostgres|\\bForked\\.|Assumptions|@Enabled|@Disabled");

    private static final String TEST_NAME = ".*(Test|IT)";

    private static final List<Found> TESTS = discover();

    /** A test method, with the outermost class that runs it. */
    private record Found(Class<?> type, String className, String method, List<String> tags) {}

    @Test
    void everyTestHasAtMostOneTagAndEveryTagIsAPart() {
        assertThat(TESTS).hasSizeGreaterThan(1_000);
        assertThat(TESTS).filteredOn(test -> test.tags().size() > 1).isEmpty();
        assertThat(TESTS.stream().flatMap(test -> test.tags().stream()).distinct())
                .filteredOn(tag -> !tag.equals(Part.SIMULATION))
                .containsExactlyInAnyOrderElementsOf(SYSTEM);
    }

    /** {@code LeftBehindMaker} is a tool, which is run by hand for each release. */
    @Test
    void mavenFindsEveryClassByItsName() {
        assertThat(TESTS)
                .filteredOn(test -> !test.type().getName().matches(TEST_NAME))
                .allMatch(test -> test.type().getSimpleName().matches(".*Bench|LeftBehindMaker")
                        && test.tags().isEmpty());
    }

    @Test
    void theProfileRunsAcceptsAndListsAllParts() throws IOException {
        assertThat(Files.readString(Path.of("pom.xml")))
                .contains(
                        "<part>%s</part>".formatted(String.join(",", SYSTEM)),
                        "<excluded.tags>%s</excluded.tags>".formatted(String.join(",", BEFORE_STORIES)),
                        "<regex>((%s)(".formatted(String.join("|", SYSTEM)),
                        "of %s</regexMessage>".formatted(String.join(",", SYSTEM)));
    }

    /** Each further class costs a newcomer's time, and belongs to the stories. */
    @Test
    void verifyStartsTheEngineOnlyForRightsTheMainProceduresAndOneRunInTheLab() {
        assertThat(whollyIn(List.of()).map(Class::getName))
                .filteredOn(name -> name.endsWith("IT"))
                .contains(OneShutdownIT.class.getName())
                .allMatch(name -> name.matches(
                        "io.quiesce.(access|run.lock|story.process)[.].*|.*[.](OneShutdownIT|JarContentsIT)"));
    }

    @Test
    void noStoryIsAScenarioInTheLab() {
        assertThat(whollyIn(List.of(Part.STORIES))).isNotEmpty().noneMatch(ScenarioIT.class::isAssignableFrom);
    }

    /** Maven says nothing about a name that matches no test, as long as another one matches. */
    @Test
    void eachTestThatCiSelectsIsInItsPart() throws IOException {
        List<String> known = TESTS.stream()
                .flatMap(test -> test.tags().stream().flatMap(tag -> {
                    String line = tag + " " + test.className().replaceFirst(".*\\.", "");
                    return Stream.of(line, line + "#" + test.method());
                }))
                .toList();

        assertThat(Files.readAllLines(Path.of(".ci/selection")))
                .filteredOn(line -> !line.isBlank() && !line.startsWith("#"))
                .isNotEmpty()
                .filteredOn(line -> !known.contains(line))
                .isEmpty();
    }

    /** The one exception skips its check of the third-party notices if Maven is offline, and cannot make them. */
    @Test
    void verifyAndTheStoriesNeedNoOtherProgramAndSkipNothing() {
        assertThat(Stream.concat(whollyIn(List.of()), whollyIn(List.of(Part.STORIES))))
                .filteredOn(type -> BEYOND_THE_JVM.matcher(source(type)).find() && type != PartsTest.class)
                .extracting(Class::getSimpleName)
                .containsExactly("JarContentsIT");
    }

    /** Returns the classes whose tests all have exactly these tags. */
    private static Stream<Class<?>> whollyIn(List<String> tags) {
        Map<Class<?>, Boolean> hasThem = new HashMap<>();
        TESTS.forEach(test -> hasThem.merge(test.type(), test.tags().equals(tags), Boolean::logicalAnd));
        return hasThem.keySet().stream()
                .filter(hasThem::get)
                .filter(type -> type.getName().matches(TEST_NAME));
    }

    private static String source(Class<?> type) {
        try {
            return Files.readString(Path.of("src/test/java", type.getName().replace('.', '/') + ".java"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Found> discover() {
        TestPlan plan = LauncherFactory.create()
                .discover(LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(Path.of("target/test-classes"))))
                        .filters(EngineFilter.includeEngines("junit-jupiter"))
                        .build());
        return plan.getRoots().stream()
                .flatMap(engine -> plan.getDescendants(engine).stream())
                .flatMap(PartsTest::asTestMethod)
                .toList();
    }

    private static Stream<Found> asTestMethod(TestIdentifier node) {
        List<String> tags =
                new ArrayList<>(node.getTags().stream().map(TestTag::getName).toList());
        if (!Collections.disjoint(tags, BEFORE_STORIES)) {
            tags.remove(Part.STORIES);
        }
        return switch (node.getSource().orElse(null)) {
            case MethodSource method ->
                Stream.of(new Found(
                        method.getJavaClass().getNestHost(), method.getClassName(), method.getMethodName(), tags));
            // its methods appear only when it runs
            case ClassSource type
            when type.getJavaClass().isAnnotationPresent(ParameterizedClass.class) ->
                Stream.of(new Found(type.getJavaClass().getNestHost(), type.getClassName(), "", tags));
            case null, default -> Stream.empty();
        };
    }
}
