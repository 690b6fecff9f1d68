package io.quiesce.stacks.vxvm.probes;

import static io.quiesce.stacks.vxvm.Mutations.filled;
import static io.quiesce.stacks.vxvm.Mutations.hold;
import static io.quiesce.stacks.vxvm.Samples.lines;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.Samples;
import io.quiesce.stacks.vxvm.vcs.ResourceTrouble;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.SystemSummary;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Damaged output never reads as more harmless than the original: not as closed, left, quiet or recovered. Damage that
 * yields valid output, such as a changed digit, is read literally.
 */
class VcsMutationTest {

    @Test
    void aSystemThatLeavesNeverReadsAsRunning() {
        hold(Samples.SUMMARY, found -> SystemSummary.read(found).states(), (text, read) -> {
            assertThat(read).hasSize((int)
                    text.lines().filter(line -> line.startsWith("A ")).count());
            read.forEach(
                    (system, state) -> assertThat(text).containsPattern("A\\s+" + system + "\\s+" + state + "\\s"));
        });
    }

    @Test
    void anEngineThatPromptsNeverReadsAsEnabled() {
        hold(
                "PromptClusStop\n",
                VcsAnswers::engineShutdown,
                (text, read) -> assertThat(read).isNotEqualTo("Enable"));
    }

    @Test
    void theStatesOfAGroupAreThoseOfItsRows() {
        hold(Samples.STATES, found -> vcs(Map.of("states", found)), VcsMutationTest::statesAreSaid);
    }

    @Test
    void aFrozenGroupStaysFrozen() {
        hold(Samples.GROUP_ATTRIBUTES, found -> vcs(Map.of("groups", found)), (text, read) -> {
            assertThat(read.groups()).extracting(ServiceGroup::name).containsExactly("cvm", "ora_sg");
            if (!read.group("ora_sg").orElseThrow().frozen()) {
                assertThat(text).containsPattern("ora_sg\\s+TFrozen\\s+\\S+\\s+0");
            }
        });
    }

    @Test
    void aResourceThatDisturbsALeaveNeverDisappears() {
        Set<ResourceTrouble> troubles = Set.copyOf(vcs(Map.of()).troubles());
        hold(Samples.RESOURCES, found -> vcs(Map.of("resources", found)), (text, read) -> {
            if (!read.troubles().containsAll(troubles)) {
                assertThat(text.replaceAll("(?m)^ora_db\\s+State\\s.*", ""))
                        .doesNotContainPattern("ora_db\\s+Flags\\s+serverA\\s+ADMIN WAIT\\n(?s:.*)UNABLE TO OFFLINE")
                        .doesNotContainPattern(
                                "UNABLE TO OFFLINE\\|MONITOR TIMEDOUT\\n(?s:.*)ora_db\\s+Flags\\s+serverA\\s+ADMIN WAIT\\n");
            }
            if (read.deporting().isEmpty()) {
                assertThat(text).doesNotContainPattern("CVMDeportOnOffline\\s+global\\s+1");
            }
        });
    }

    @Test
    void aDependencyNeverDisappears() {
        hold(
                Samples.DEPENDENCIES,
                found -> vcs(Map.of("dependencies", found)),
                (text, read) -> assertThat(filled(text))
                        .isEqualTo(read.groups().stream()
                                        .mapToLong(group -> group.requires().size())
                                        .sum()
                                + 1));
    }

    private static void statesAreSaid(String text, Vcs read) {
        for (ServiceGroup group : read.groups()) {
            group.states().forEach((system, flags) -> {
                Optional<String> row = text.lines()
                        .filter(line -> line.matches(group.name() + "\\s+State\\s+" + system + "\\s.*"))
                        .findFirst();
                assertThat(row).isPresent();
                assertThat(words(row.get().replaceFirst("(\\S+\\s+){3}", "")))
                        .isEqualTo(words(String.join("|", flags)));
            });
        }
    }

    private static Set<String> words(String flags) {
        return Stream.of(flags.split("[|_\\s]+"))
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toSet());
    }

    private static Vcs vcs(Map<String, List<String>> other) {
        return VcsAnswersTest.read(
                other.getOrDefault("states", lines(Samples.STATES)),
                other.getOrDefault("groups", lines(Samples.GROUP_ATTRIBUTES)),
                other.getOrDefault("resources", lines(Samples.RESOURCES)),
                other.getOrDefault("dependencies", lines(Samples.DEPENDENCIES)));
    }
}
