package io.quiesce.runbooks.folder;

import static io.quiesce.runbooks.rules.LargeDeployments.condition;
import static io.quiesce.runbooks.rules.LargeDeployments.withStartForm;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quiesce.runbooks.deploy.DeploymentCheck;
import io.quiesce.runbooks.files.Limit;
import io.quiesce.runbooks.refusals.DeploymentRefusedException;
import io.quiesce.runbooks.rules.LargeDeployments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.camunda.bpm.engine.impl.persistence.entity.DeploymentEntity;
import org.camunda.bpm.engine.impl.persistence.entity.ResourceEntity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Large runbooks deploy, and a refusal beyond a limit names it. */
class DeploymentLimitsTest {

    private static final String WORK = "20,000,000 units of work";

    private final DeploymentCheck check =
            new DeploymentCheck(Shipped::broken, new ShippedFiles(Path.of("processes"), Path.of("forms")));

    static Stream<Arguments> large() {
        return Stream.of(
                row("1,000 steps", () -> LargeDeployments.steps(1_000), ""),
                row("1,000 calls", () -> LargeDeployments.commandCalls(1_000), ""),
                row("200 nested sub-processes", () -> LargeDeployments.nested(200), ""),
                row("60 gateways", () -> LargeDeployments.gateways(60, false), ""),
                row("5 MB of notes", () -> LargeDeployments.notes(5_000), ""),
                row("10,000 fields", () -> LargeDeployments.fields(10_000), ""),
                row("200 nested groups", () -> LargeDeployments.groups(200), ""),
                row("many operators", () -> condition("${" + "!".repeat(1_990) + "true}"), ""),
                row("a chain of FEEL tests", () -> feel("x in ".repeat(40) + "x"), ""));
    }

    @ParameterizedTest
    @MethodSource("large")
    void acceptsWhatIsOnlyLarge(Supplier<Map<String, String>> files) {
        assertThatCode(() -> check.deploy(deployment(files.get()))).doesNotThrowAnyException();
    }

    static Stream<Arguments> excessive() {
        String longText = "${a}" + "b".repeat(3_000);
        return Stream.of(
                row("5,000 steps", () -> LargeDeployments.steps(5_000), "4,000 tasks, events and gateways"),
                row("2,000 nested sub-processes", () -> LargeDeployments.nested(2_000), "256 levels of nested XML"),
                row("6 MB of notes", () -> LargeDeployments.notes(6_000), "5,242,880 bytes in one diagram or form"),
                row("21 MB of other files", () -> Map.of("a.txt", "a".repeat(21 << 20)), "20,971,520 bytes"),
                row("600 files", () -> LargeDeployments.files(600), "500 files"),
                row("201 processes", () -> diagram("<process/>".repeat(201)), "200 processes"),
                row("tiny elements", () -> diagram("<a/>".repeat(250_000)), "250,000 XML elements and attributes"),
                row("5,000 nested groups", () -> LargeDeployments.groups(5_000), "512 levels of nested JSON"),
                row("tiny values", () -> withStartForm(", 0".repeat(250_000)), "250,000 values in forms"),
                row(
                        "long expressions",
                        () -> diagram("<a>%s</a>".formatted(longText).repeat(200)),
                        "500,000 characters"),
                row(
                        "too many operators",
                        () -> condition("${" + "!".repeat(9_000) + "true}"),
                        "2,000 words and symbols"),
                row(
                        "deep brackets",
                        () -> condition("${" + "(".repeat(50) + "true" + ")".repeat(50) + "}"),
                        "20 levels"),
                row("calls that double", () -> LargeDeployments.phases(20, 2, 1), "100,000 tasks, events and gateways"),
                row("a long chain of calls", () -> LargeDeployments.phases(20, 1, 15), "256 levels of sub-processes"),
                row("gateways that double", () -> LargeDeployments.gateways(60, true), WORK),
                row("FEEL that doubles", () -> feel("x in (".repeat(18) + "x" + ")".repeat(18)), WORK));
    }

    @ParameterizedTest
    @MethodSource("excessive")
    void refusesAndNamesTheLimit(Supplier<Map<String, String>> files, String limit) {
        assertThatThrownBy(() -> check.deploy(deployment(files.get())))
                .isInstanceOf(DeploymentRefusedException.class)
                .hasMessageContaining("1 problem:")
                .hasMessageContaining("exceeds the limit of " + limit);
    }

    @Test
    void aWatchedFolderRefusesAFileBeforeParsingIt(@TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve("deep.bpmn"), LargeDeployments.nested(2_000).get(Xml.FILE));

        assertThat(FolderFiles.readAll(folder).contents().get("deep.bpmn"))
                .isInstanceOfSatisfying(
                        FolderFileContent.Unusable.class,
                        unusable -> assertThat(unusable.why()).contains("256 levels of nested XML elements"));
    }

    @Test
    void aWatchedFolderHoldsThreeDeploymentsAtMost(@TempDir Path folder) throws IOException {
        for (int i = 0; i < 4; i++) {
            Files.writeString(folder.resolve(i + ".bpmn"), Xml.file("<task/>".repeat(3_500)));
        }

        assertThatThrownBy(() -> FolderFiles.readAll(folder))
                .hasMessageContaining("the folder exceeds the limit of 12,000 tasks, events and gateways");
    }

    @Test
    void theManualStatesEachLimit() throws IOException {
        assertThat(Files.readString(Path.of("docs/guarantees.md")))
                .contains(Stream.of(Limit.values()).map(Limit::text).toList())
                .contains(WORK, "100,000 tasks, events and gateways", "256 levels of sub-processes and calls");
    }

    private static Arguments row(String name, Supplier<Map<String, String>> files, String limit) {
        return arguments(named(name, files), limit);
    }

    private static Map<String, String> diagram(String content) {
        return Map.of(Xml.FILE, Xml.file(content));
    }

    private static Map<String, String> feel(String expression) {
        return withStartForm(", {'type': 'text', 'text': '=%s'}".formatted(expression));
    }

    private static DeploymentEntity deployment(Map<String, String> files) {
        DeploymentEntity deployment = new DeploymentEntity();
        files.forEach((name, text) -> {
            ResourceEntity resource = new ResourceEntity();
            resource.setName(name);
            resource.setBytes(text.getBytes(StandardCharsets.UTF_8));
            deployment.addResource(resource);
        });
        deployment.setNew(true);
        return deployment;
    }
}
