package io.quiesce.stacks.vxvm.probes;

import static io.quiesce.stacks.vxvm.Samples.lines;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.assertUnreadable;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.AttributeTable;
import io.quiesce.stacks.vxvm.Samples;
import io.quiesce.stacks.vxvm.vcs.Resource;
import io.quiesce.stacks.vxvm.vcs.ResourceTables;
import io.quiesce.stacks.vxvm.vcs.SharedStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResourceAnswersTest {

    private static Resource read(String type, String... rows) {
        List<String> table = new ArrayList<>(List.of("#Resource Attribute System Value", "ora_db Type global " + type));
        Stream.of(rows).forEach(row -> table.add("ora_db " + row));
        AttributeTable resources = AttributeTable.read(VcsAnswers.RESOURCES, table);
        return new ResourceAnswers(
                        resources,
                        ResourceTables.children(lines(Samples.LINKS)),
                        ResourceTables.stoppableTypes(lines(Samples.TYPES)),
                        new ResourceStorage(resources, Optional::empty, Optional::empty))
                .resource("ora_db", List.of("a", "b"));
    }

    @Test
    void readsAResourceFromAllThreeTables() {
        assertThat(read("Oracle", "State a ONLINE", "State b OFFLINE", "Enabled global 1", "AutoStart global 1"))
                .isEqualTo(new Resource(
                        "ora_db",
                        "Oracle",
                        true,
                        true,
                        Set.of("ora_mnt"),
                        Set.of(),
                        Map.of("a", Resource.State.ONLINE, "b", Resource.State.OFFLINE),
                        Set.of(),
                        Set.of(),
                        SharedStorage.NONE));
    }

    @ParameterizedTest
    @CsvSource({
        "Application, true",
        "ApplicationNone, false",
        "PrivNIC, false",
        "ProcessOnOnly, false",
        "CVMVolDg, false"
    })
    void aTypeThatVcsNeverStopsIsNoProgram(String type, boolean isProgram) {
        assertThat(read(type).isProgram()).isEqualTo(isProgram);
    }

    @Test
    void refusesATypeThatHatypeDoesNotList() {
        assertUnreadable(() -> read("Sybase")).hasMessageContaining("Sybase");
    }

    @ParameterizedTest
    @CsvSource({
        "ONLINE, not waiting, ONLINE",
        "OFFLINE, not waiting, OFFLINE",
        "FAULTED, not waiting, OFFLINE",
        "UNKNOWN, not waiting, ONLINE",
        "ONLINE, waiting to go offline, STOPPING",
        "ONLINE, Waiting to go offline (propagate), STOPPING",
        "OFFLINE, waiting to go online, STARTING"
    })
    void readsTheStateFromStateAndIState(String state, String awaited, Resource.State expected) {
        assertThat(read("Oracle", "State a " + state, "IState a " + awaited).state("a"))
                .isEqualTo(expected);
    }

    @Test
    void aTransitionOnOneSystemSaysNothingOfAnother() {
        assertThat(read("Oracle", "State a ONLINE", "State b ONLINE", "IState b waiting to go offline")
                        .state("a"))
                .isEqualTo(Resource.State.ONLINE);
    }

    @Test
    void aResourceIsDisabledEverywhereOrOnSomeSystems() {
        assertThat(read("Oracle", "Enabled global 0").disabledOn()).containsExactlyInAnyOrder("a", "b");
        assertThat(read("Oracle", "Enabled a 1", "Enabled b 0").disabledOn()).containsExactly("b");
    }

    @Test
    void readsThatAResourceDoesNotStartWithItsGroup() {
        assertThat(read("Oracle", "AutoStart global 0").autoStart()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Enabled global", "Enabled a true", "AutoStart global 2", "State a |ONLINE"})
    void refusesADamagedRow(String row) {
        assertUnreadable(() -> read("Oracle", row)).hasMessageContaining(row);
    }

    @Test
    void readsMountPointsWithoutATrailingSlash() {
        assertThat(read("CFSMount", "MountPoint global /data/").mountPoints()).containsExactly("/data");
        assertThat(read("Mount", "MountPoint a /one", "MountPoint b /two").mountPoints())
                .containsExactlyInAnyOrder("/one", "/two");
    }

    @Test
    void onlyAClusterMountMustHaveAMountPoint() {
        assertThat(read("Mount", "MountPoint global").mountPoints()).isEmpty();
        assertUnreadable(() -> read("CFSMount", "MountPoint global"));
    }

    @Test
    void readsWhereTheStateIsUnknown() {
        assertThat(read("Oracle", "State a ONLINE", "State b OFFLINE", "Flags a", "Flags b STATE UNKNOWN")
                        .unknownOn())
                .containsExactly("b");
    }
}
