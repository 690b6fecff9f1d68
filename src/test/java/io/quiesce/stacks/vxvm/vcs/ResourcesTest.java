package io.quiesce.stacks.vxvm.vcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResourcesTest {

    private final SampleGroup group = new SampleGroup("db");

    private List<String> all() {
        return group.resources().names(any -> true);
    }

    @Test
    void listsParentsBeforeTheirChildrenAndOtherwiseByName() {
        group.resource("a_vol", "CVMVolDg")
                .mount("b_mnt", "/db", "a_vol")
                .resource("z_ora", "Oracle", "b_mnt")
                .resource("y_ip", "IP");

        assertThat(all()).containsExactly("y_ip", "z_ora", "b_mnt", "a_vol");
    }

    @Test
    void aSharedChildComesAfterAllItsParents() {
        group.mount("a", "/db").resource("b", "Application", "a").resource("c", "Application", "a");

        assertThat(all()).containsExactly("b", "c", "a");
    }

    @Test
    void cutsACycleAtTheFirstName() {
        group.resource("b", "Application", "a").resource("a", "Application", "b");

        assertThat(all()).containsExactly("a", "b");
    }

    @ParameterizedTest
    @CsvSource({"OFFLINE, 0", "STARTING, 1", "ONLINE, 1", "STOPPING, 1"})
    void aResourceIsActiveUnlessItIsOffline(Resource.State state, int count) {
        group.resource("app", "Application").state("a", "app", state);

        assertThat(group.resources().active("a")).hasSize(count);
        assertThat(group.resources().active("b")).isEmpty();
    }

    @Test
    void aResourceThatVcsNeverStopsIsNeverActive() {
        assertThat(group.resource("nic", "NIC").on("a").resources().active("a")).isEmpty();
    }

    @Test
    void aDisabledResourceIsNotActiveWhateverItsState() {
        group.resource("app", "Application").on("a", "b").disableResource("app", "a");

        assertThat(group.resources().active("a")).isEmpty();
        assertThat(group.resources().active("b")).hasSize(1);
    }

    @Test
    void stopsTheProgramsAboveStorageFromTheTopDown() {
        group.mount("mnt", "/db")
                .resource("ora", "Oracle", "mnt")
                .resource("web", "Application", "ora", "ip")
                .resource("ip", "IP");

        assertThat(group.resources().programsAboveStorage(all())).containsExactly("web", "ip", "ora");
    }

    @Test
    void stopsOnlyTheProgramsThatItIsAskedAbout() {
        group.resource("one", "Application").resource("two", "Application");

        assertThat(group.resources().programsAboveStorage(List.of("two", "gone")))
                .containsExactly("two");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CFSMount",
                "CFSfsckd",
                "CVMVolDg",
                "CVMCluster",
                "Mount",
                "DiskGroup",
                "Volume",
                "VolumeSet",
                "LVMVolumeGroup",
                "RVGShared"
            })
    void neverStopsStorage(String type) {
        assertThat(group.resource("one", type).resources().programsAboveStorage(all()))
                .isEmpty();
    }

    @Test
    void neverStopsWhatAMountNeedsEvenIndirectly() {
        group.mount("mnt", "/db", "keys")
                .resource("keys", "Application", "ip")
                .resource("ip", "IP")
                .resource("ora", "Oracle", "mnt", "ip");

        assertThat(group.resources().programsAboveStorage(all())).containsExactly("ora");
    }

    @Test
    void findsTheProgramsBetweenTwoMounts() {
        group.mount("top", "/plain", "crypt")
                .resource("crypt", "Application", "keys")
                .resource("keys", "Application", "base")
                .mount("base", "/raw")
                .resource("ora", "Oracle", "top");

        assertThat(group.resources().programsBetweenMounts(all())).containsExactly("crypt", "keys");
        assertThat(group.resources().programsBetweenMounts(List.of("keys"))).containsExactly("keys");
    }

    @Test
    void aProgramBelowAllMountsIsNotBetweenThem() {
        group.mount("mnt", "/db", "keys").resource("keys", "Application", "vol").resource("vol", "CVMVolDg");

        assertThat(group.resources().programsBetweenMounts(all())).isEmpty();
    }

    @Test
    void missesOnlyExpectedResourcesThatCouldRun() {
        group.resource("up", "Application")
                .resource("down", "Application")
                .resource("other", "Application")
                .resource("off", "Application")
                .resource("nic", "NIC");
        group.on("a").without("a", "down", "other", "off", "nic").disableResource("off", "a");

        assertThat(group.resources().missing(List.of("up", "down", "off", "nic", "deleted"), "a"))
                .containsExactly("down");
    }

    @Test
    void aResourceThatIsStillStartingIsMissing() {
        group.resource("app", "Application").state("a", "app", Resource.State.STARTING);

        assertThat(group.resources().missing(all(), "a")).containsExactly("app");
    }

    @Test
    void vcsStartsOnlyWhatIsOfflineEnabledAndSetToStart() {
        group.resource("up", "Application")
                .resource("down", "Application")
                .resource("manual", "Application")
                .resource("off", "Application");
        group.on("a")
                .without("a", "down", "manual", "off")
                .noAutoStart("manual")
                .disableResource("off", "a");

        assertThat(group.resources().toStart("a")).containsExactly("down");
    }

    @Test
    void aResourceMayBeDisabledOnOneSystemOnly() {
        group.resource("app", "Application").disableResource("app", "b");

        assertThat(group.resources().disabledOn("a")).isEmpty();
        assertThat(group.resources().disabledOn("b")).containsExactly("app");
    }

    @Test
    void aProgramInACycleWithItsMountIsBetweenMounts() {
        group.resource("app", "Application", "mnt").mount("mnt", "/db", "app");

        assertThat(group.resources().programsBetweenMounts(all())).containsExactly("app");
    }

    @Test
    void vcsSkipsWhatOnlyADisabledResourceNeedsEvenIndirectly() {
        group.resource("off", "Application", "ip", "mnt")
                .resource("ip", "IP", "route")
                .resource("route", "Application");
        group.resource("ora", "Oracle", "mnt").mount("mnt", "/db").disableResource("off", "a");

        assertThat(group.resources().toStart("a")).containsExactly("ora", "mnt");
    }
}
