package io.quiesce.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.quiesce.support.Generated;
import io.quiesce.support.ProductClasses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the page of all commands, and fails if the committed page differs. */
class CommandsPageTest {

    private static final Path PAGE = Path.of("docs/reference/commands.md");

    private static final String HEAD = """
            # Commands sent to hosts

            These are the programs that Quiesce's built-in steps run. Commands in diagrams and in the inventory's `applications` come on top;
            each plan lists them. That includes all of the [Ceph runbooks'](../stacks/ceph.md) calls of `ceph` and `systemctl`.

            **Source** is the document or code that Quiesce relies on. **Seen** is the version of the real program whose output it was tested with, if any.
            The page is generated: `%s`.

            | program | source | seen |
            |---|---|---|
            """.formatted(Generated.COMMAND);

    /** These classes only forward commands from other classes, from editors or from the inventory. */
    private static final Set<String> OF_OTHERS = Set.of(
            "CheckRunner",
            "ParsedCommand",
            "CommandTurns",
            "HostState",
            "MayStopScript",
            "RebootNeed",
            "SampleCommand",
            "StackPreflight",
            "Applications",
            "TranscribingRunner",
            "HeldJobs",
            "Guarded",
            "RemoteIpmitool");

    private static final JavaClasses PRODUCT = ProductClasses.ALL;

    private static Stream<Sends> of(JavaClass type) {
        return Stream.of(type.reflect().getAnnotationsByType(Sends.class));
    }

    private static String page() {
        return HEAD
                + PRODUCT.stream()
                        .flatMap(CommandsPageTest::of)
                        .map(sent -> "| `%s` | %s | %s |%n".formatted(sent.value(), sent.source(), sent.seen()))
                        .distinct()
                        .sorted(Comparator.comparing(String::toLowerCase))
                        .collect(Collectors.joining());
    }

    private static boolean sends(JavaClass type) {
        return type.getMethodCallsFromSelf().stream()
                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(Command.class)
                        && Set.of("readOnly", "change", "lastChange").contains(call.getName()));
    }

    @Test
    void thePageInTheRepositoryIsWhatTheCodeSays() throws IOException {
        Generated.assertCurrent(PAGE, page());
    }

    @Test
    void classesThatSendTheSameCommandShareItsRow() {
        assertThat(PRODUCT.stream().flatMap(CommandsPageTest::of).distinct().map(Sends::value))
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    @Test
    void everyClassThatSendsACommandSaysFromWhereItIsKnown() {
        Set<String> silent = PRODUCT.stream()
                .filter(CommandsPageTest::sends)
                .filter(type -> of(type).findAny().isEmpty())
                .map(JavaClass::getSimpleName)
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(silent).isSubsetOf(OF_OTHERS);
    }
}
