package io.quiesce.stacks.vxvm.probes;

import static io.quiesce.stacks.vxvm.Samples.lines;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.assertUnreadable;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.vxvm.AttributeTable;
import io.quiesce.stacks.vxvm.Samples;
import io.quiesce.stacks.vxvm.vcs.GroupDependencies;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupPlanner;
import io.quiesce.stacks.vxvm.vcs.ResourceTables;
import io.quiesce.stacks.vxvm.vcs.ResourceTrouble;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.SystemLimits;
import io.quiesce.stacks.vxvm.vcs.SystemSummary;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VcsAnswersTest {

    private String states = Samples.STATES;
    private String groups = Samples.GROUP_ATTRIBUTES;
    private String resources = Samples.RESOURCES;
    private String dependencies = Samples.DEPENDENCIES;

    private Vcs read() {
        return read(lines(states), lines(groups), lines(resources), lines(dependencies));
    }

    static Vcs read(List<String> states, List<String> groups, List<String> resources, List<String> dependencies) {
        AttributeTable table = AttributeTable.read(VcsAnswers.RESOURCES, resources);
        return new VcsAnswers(
                        AttributeTable.read(VcsAnswers.STATES, states),
                        AttributeTable.read(VcsAnswers.GROUPS, groups),
                        new ResourceAnswers(
                                table,
                                ResourceTables.children(lines(Samples.LINKS)),
                                ResourceTables.stoppableTypes(lines(Samples.TYPES)),
                                new ResourceStorage(table, Optional::empty, Optional::empty)),
                        GroupDependencies.read(dependencies))
                .vcs(SystemSummary.read(lines(Samples.SUMMARY)), "Enable", SystemLimits.NONE);
    }

    @Test
    void readsTheSampleOfTheReference() {
        AttributeTable table = AttributeTable.read(VcsAnswers.STATES, lines("""
                        #Group       Attribute             System     Value
                        kc_sg        State                 xha239194  |ONLINE|
                        kc_sg        State                 xha239195  |OFFLINE|
                        """));

        assertThat(table.flags(table.findRows("kc_sg", "State").get(1))).containsExactly("OFFLINE");
    }

    @Test
    void readsTheSystemsOfAGlobalCluster() {
        AttributeTable table = AttributeTable.read(VcsAnswers.STATES, lines("""
                        #Group     Attribute  System           Value
                        payroll    State      localclus:ash    |ONLINE|
                        payroll    State      localclus:birch  |OFFLINE|
                        """));

        assertThat(table.findRows("payroll", "State"))
                .extracting(row -> row.system() + "=" + row.value())
                .containsExactly("ash=|ONLINE|", "birch=|OFFLINE|");
    }

    @ParameterizedTest
    @CsvSource({
        "online-remote, billing, birch, ash",
        "online-global, shop, ash, birch",
        "offline-local, live, birch, cedar",
        "priority, mail, birch, cedar"
    })
    void theLinksAndPrioritiesDecideTheTargetOfASwitch(String layout, String group, String host, String target)
            throws IOException {
        Vcs vcs = readLayout(layout);
        List<String> members = vcs.systems().keySet().stream()
                .filter(system -> !system.equals(host))
                .toList();

        assertThat(GroupPlanner.plan(vcs, host, members, true, Set.of()))
                .containsExactly(new GroupMove(group, target, false));
    }

    private static Vcs readLayout(String layout) throws IOException {
        String printed = Files.readString(Path.of("src/test/resources/vcs-layouts", layout + ".txt"));
        String framed = printed.replaceAll("(?m)^(?!@)", "|") + "@end 0\n";
        return new MemberProbe(new ScriptedCommandRunner().when(".*").prints(framed))
                .groups(new Target("vx", "any"))
                .orElseThrow();
    }

    @Test
    void skipsAHalfBuiltGroupWithoutSystems() throws IOException {
        Vcs vcs = readLayout("empty-system-list");

        assertThat(vcs.groups()).extracting(ServiceGroup::name).containsExactly("conf", "primary");
        assertThat(GroupPlanner.plan(vcs, "n1", List.of("n2"), true, Set.of()))
                .extracting(move -> move.group() + ">" + move.to())
                .containsExactly("primary>n2", "conf>");
    }

    @Test
    void skipsTheResourcesOfAGroupWithoutSystems() {
        groups += "draft Frozen global 0\ndraft Parallel global 0\ndraft SystemList global\ndraft TFrozen global 0\n";
        resources += "draft_app Group global draft\ndraft_app Type global Application\n";

        assertThat(read().groups()).extracting(ServiceGroup::name).containsExactly("cvm", "ora_sg");
    }

    @Test
    void refusesAnEmptySystemListOfAGroupThatHasAState() {
        groups = groups.replace("serverB 0       serverA 1", "");

        assertUnreadable(this::read);
    }

    @Test
    void readsWhereAGroupIsDisabledOrAutodisabled() {
        groups += """
                cvm Enabled global 0
                ora_sg Enabled serverA 1
                ora_sg Enabled serverB 0
                ora_sg AutoDisabled serverA 1
                ora_sg AutoDisabled serverB 0
                """;

        assertThat(read().cvm().orElseThrow().disabledOn()).containsExactlyInAnyOrder("serverA", "serverB");
        assertThat(read().group("ora_sg").orElseThrow().disabledOn()).containsExactly("serverB");
        assertThat(read().group("ora_sg").orElseThrow().autoDisabledOn()).containsExactly("serverA");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Enabled serverA", "Enabled serverA yes", "AutoDisabled serverA 2"})
    void refusesAFlagOfAGroupThatIsNeitherZeroNorOne(String row) {
        groups += "ora_sg " + row;

        assertUnreadable(this::read).hasMessageContaining(row);
    }

    @Test
    void readsFlagsWithoutOuterBarsAndFlagsOfSeveralWords() {
        states = states.replace("|ONLINE|STOPPING|", "ONLINE|STOPPING").replace("|OFFLINE|", "OFFLINE|FAULTED");

        assertThat(read().group("ora_sg").orElseThrow().states())
                .containsEntry("serverA", Set.of("ONLINE", "STOPPING"))
                .containsEntry("serverB", Set.of("OFFLINE", "FAULTED"));
        assertThat(read().troubles()).contains(new ResourceTrouble("cvm_clus", "serverA", "UNABLE_TO_OFFLINE"));
    }

    @Test
    void severalFlagsMayHaveOnlyABlankBetweenThem() {
        resources = resources.replace("ADMIN WAIT\n", "UNABLE TO OFFLINE ADMIN WAIT STATE UNKNOWN\n");

        assertThat(read().troubles())
                .contains(
                        new ResourceTrouble("ora_db", "serverA", "ADMIN_WAIT"),
                        new ResourceTrouble("ora_db", "serverA", "UNABLE_TO_OFFLINE"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"|ONLINE", "ONLINE|", "||", "|ONLINE||STOPPING|"})
    void refusesHalfAFlag(String value) {
        states = states.replace("|ONLINE|STOPPING|", value);

        assertUnreadable(this::read).hasMessageContaining(value);
    }

    @Test
    void aGroupWithAFlagThatIsNotKnownIsNeitherOnlineNorOffline() {
        states = states.replace("|ONLINE|STOPPING|", "|ONLINE|RETIRED|").replace("|OFFLINE|", "|OFFLINE|RETIRED|");

        ServiceGroup group = read().group("ora_sg").orElseThrow();

        assertThat(group.flags("serverA")).containsExactlyInAnyOrder("ONLINE", "RETIRED");
        assertThat(group.isOnline("serverA")).isFalse();
        assertThat(group.isOffline("serverB")).isFalse();
    }

    @Test
    void aResourceWithAFlagThatIsNotKnownNeedsConsent() {
        resources = resources.replace("ADMIN WAIT\n", "OUT TO LUNCH\n").replace("ONLINE|ADMIN_WAIT", "ONLINE");

        assertThat(read().troubles())
                .filteredOn(trouble -> trouble.resource().equals("ora_db"))
                .extracting(ResourceTrouble::finding)
                .containsExactly(Finding.needsConsent("ora_db", VcsCode.UNKNOWN_FLAG, "serverA", "OUT_TO_LUNCH"));
    }

    @Test
    void readsTheAttributesParallelFrozenAndTFrozen() {
        groups = groups.replace("ora_sg       Parallel              global     0", "ora_sg Parallel global 2")
                .replace("ora_sg       TFrozen               global     1", "ora_sg TFrozen global 0")
                .replace("cvm          Frozen                global     0", "cvm Frozen global 1");

        assertThat(read().group("ora_sg").orElseThrow().parallel()).isTrue();
        assertThat(read().group("ora_sg").orElseThrow().frozen()).isFalse();
        assertThat(read().group("cvm").orElseThrow().frozen()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ora_sg       State                 serverB    |OFFLINE|\n",
                "ora_sg       Frozen                global     0\n",
                "ora_sg       TFrozen               global     1\n",
                "ora_sg       Parallel              global     0\n",
                "ora_sg       SystemList            global     serverB 0       serverA 1\n",
                "cvm_clus     Group                 global     cvm\n",
                "cvm_clus     Type                  global     CVMCluster\n",
                "ora_db       Flags                 serverA    ADMIN WAIT\n",
                "ora_mnt      MountPoint            global     /data\n"
            })
    void refusesAnAnswerFromWhichARowIsMissing(String row) {
        assertThat(states + groups + resources).contains(row);
        states = states.replace(row, "");
        groups = groups.replace(row, "");
        resources = resources.replace(row, "");

        assertUnreadable(this::read);
    }

    @Test
    void aGroupDoesNotRequireAChildThatMustBeOffline() {
        dependencies = dependencies.replace("online local firm", "offline local");
        assertThat(read().group("ora_sg").orElseThrow().requires()).isEmpty();
    }

    @Test
    void refusesDependenciesThatNameAnUnknownGroupOrHoldAnError() {
        dependencies = "#Parent Child Relationship\nora_sg other online global soft\n";
        assertUnreadable(this::read).hasMessageContaining("other");

        dependencies = "VCS ERROR V-16-1-10600 Cannot connect to VCS engine";
        assertUnreadable(this::read);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Enable", "Disable", "DisableClusStop", "PromptClusStop", "PromptLocal", "PromptAlways"})
    void knowsTheWordsOfEngineShutdown(String word) {
        assertThat(VcsAnswers.engineShutdown(List.of(word))).isEqualTo(word);
        assertUnreadable(() -> VcsAnswers.engineShutdown(List.of("VCS ERROR")));
    }
}
