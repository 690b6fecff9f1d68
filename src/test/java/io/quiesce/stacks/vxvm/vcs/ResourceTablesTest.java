package io.quiesce.stacks.vxvm.vcs;

import static io.quiesce.stacks.vxvm.Samples.lines;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.assertUnreadable;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.Samples;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResourceTablesTest {

    @Test
    void mapsEachParentToItsChildren() {
        assertThat(ResourceTables.children(lines(Samples.LINKS + "ora_sg ora_db ora-ip.1\n")))
                .isEqualTo(Map.of("ora_db", Set.of("ora_mnt", "ora-ip.1"), "ora_mnt", Set.of("ora_vol")));
    }

    @Test
    void readsAllChildrenOfAnAtLeastDependency() {
        assertThat(ResourceTables.children(List.of("#Group Parent Child", "web app ip1, ip2,ip3 min = 2")))
                .isEqualTo(Map.of("app", Set.of("ip1", "ip2", "ip3")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"VCS WARNING V-16-1-50034 No Resource dependencies are configured", "#Group Parent Child"})
    void aClusterMayHaveNoLinks(String line) {
        assertThat(ResourceTables.children(List.of(line))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "VCS ERROR V-16-1-10600 Cannot connect to VCS engine",
                "ora_sg ora_db ora_mnt",
                "#Group Parent Child\nora_sg ora_db",
                "#Group Parent Child\nora_sg ora_db ora_mnt ora_vol",
                "#Group Parent Child\nVCS ERROR V-16-1-10600 Cannot connect to VCS engine",
                "VCS WARNING V-16-1-50034 No Resource dependencies are configured\nora_sg ora_db ora_mnt"
            })
    void refusesOtherOutputForLinks(String text) {
        assertUnreadable(() -> ResourceTables.children(lines(text)));
    }

    @Test
    void vcsStopsOnlyTypesWhoseOperationsAreOnOff() {
        assertThat(ResourceTables.stoppableTypes(lines(Samples.TYPES)))
                .containsEntry("Application", true)
                .containsEntry("ProcessOnOnly", false)
                .containsEntry("ApplicationNone", false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "VCS ERROR V-16-1-10600 Cannot connect to VCS engine",
                "Application Operations OnOff",
                "#Type Attribute Value\nApplication Operations",
                "#Type Attribute Value\nApplication Operations OnO",
                "#Type Attribute Value\nApplication OnlineTimeout 300"
            })
    void refusesOtherOutputForTypes(String text) {
        assertUnreadable(() -> ResourceTables.stoppableTypes(lines(text)));
    }
}
