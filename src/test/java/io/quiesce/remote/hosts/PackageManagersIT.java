package io.quiesce.remote.hosts;

import static io.quiesce.remote.hosts.PackageManager.APT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Target;
import io.quiesce.remote.hosts.ScratchHost.Build;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code patch: auto} with the real apt, dnf and zypper. */
@Tag(Part.PROGRAMS)
@ParameterizedClass
@EnumSource(PackageManager.class)
class PackageManagersIT {

    static final Target NODE = new Target("plain", "n1");

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final PackageManager manager;
    private ScratchHost host;
    private Patch.Limits limits = new Patch.Limits(List.of("ceph-*"), List.of());

    PackageManagersIT(PackageManager manager) {
        this.manager = manager;
    }

    @BeforeEach
    void makeHost(@TempDir Path folder) throws IOException {
        assumeTrue(
                System.getProperty("user.name").equals("root")
                        && Stream.of("dnf", "zypper", "rpmbuild", "createrepo_c", "dpkg-scanpackages")
                                .allMatch(name -> Files.exists(Path.of("/usr/bin", name))),
                "needs root, and the programs that .ci/packages installs");
        host = new ScratchHost(manager, folder);
    }

    @AfterEach
    void removeHost() {
        if (host != null) {
            host.close();
        }
    }

    private String relation(String ofDebian, String ofRpm) {
        return manager == APT ? ofDebian : ofRpm;
    }

    private Exited download() {
        return (Exited) host.run(NODE, Patch.download(limits, TIMEOUT, false));
    }

    private Exited patch(boolean isDownloaded) {
        return (Exited) host.run(NODE, Patch.command("auto", limits, TIMEOUT, isDownloaded));
    }

    private Patch.DryRun dryRun() {
        return Patch.preview(NODE, limits.stackPackages(), host)
                .orElseThrow()
                .dryRun()
                .orElseThrow();
    }

    private static void assertOk(Exited result) {
        assertThat(result.code()).as(result.out().text() + result.err().text()).isZero();
    }

    private static void assertRefused(Exited result, String... words) {
        assertThat(result.err().text()).as(result.out().text()).contains(words);
        assertThat(result.code()).isNotZero();
    }

    private void publishWhatDrivesOut(String name) {
        host.publish(
                new Build("suite", 1, relation("Breaks: " + name, "Obsoletes: " + name)),
                new Build("base", 2, relation("Priority: required\nDepends: suite", "Requires: suite")));
    }

    @Test
    void aPackageThatWasInstalledByHandGoesOnlyWithConsent() {
        host.install(
                "base backup-client",
                new Build("base", 1, relation("Priority: required", "")),
                new Build("backup-client", 1, ""));
        publishWhatDrivesOut("backup-client");

        assertRefused(download(), "installed by hand: backup-client");
        assertThat(host.cached()).isEmpty();
        assertThat(dryRun().lost()).containsExactly("backup-client");
        assertRefused(patch(false), "backup-client");
        assertThat(host.installed()).containsExactlyInAnyOrder("base 1", "backup-client 1");

        limits = new Patch.Limits(List.of(), List.of("backup-client"));
        assertOk(download());
        assertOk(patch(true));
        assertThat(host.installed()).containsExactlyInAnyOrder("base 2", "suite 1");
    }

    @Test
    void aMereDependencyOrARenamedLibraryGoesWithoutAQuestion() {
        host.install(
                "base libold",
                new Build("base", 1, relation("Priority: required\nDepends: helper", "Requires: helper")),
                new Build("helper", 1, ""),
                new Build("libold", 1, ""));
        host.publish(
                new Build(
                        "libnew",
                        1,
                        relation(
                                "Provides: libold\nBreaks: libold (<< 2), helper\nReplaces: libold",
                                "Provides: libold = 2\nObsoletes: libold < 2, helper")),
                new Build("base", 2, relation("Priority: required\nDepends: libnew", "Requires: libnew")));

        assertOk(download());
        assertThat(dryRun()).isEqualTo(new Patch.DryRun(false, List.of(), List.of()));
        assertOk(patch(true));

        assertThat(host.installed()).containsExactlyInAnyOrder("base 2", "libnew 1");
        assertThat(dryRun().isEmpty()).isTrue();
    }

    @Test
    void aDeadMirrorFailsTheDownloadAndThePatch() {
        host.install("tool", new Build("tool", 1, ""));
        host.stopMirror();

        assertThat(download().code()).isNotZero();
        assertThat(patch(false).code()).isNotZero();
    }

    @Test
    void thePatchInstallsWhatTheDownloadHasSeen() {
        host.install("tool ceph-osd", new Build("tool", 1, ""), new Build("ceph-osd", 1, ""));
        host.publish(new Build("tool", 2, ""));
        assertOk(download());
        host.publish(new Build("ceph-osd", 2, ""));

        assertOk(patch(true));

        assertThat(host.installed()).containsExactlyInAnyOrder("tool 2", "ceph-osd 1");
        assertRefused(patch(false), "packages of the stack: ceph-osd");
    }

    @Test
    void aDownloadedPatchNeedsNoMirror() {
        host.install("tool", new Build("tool", 1, ""));
        host.publish(new Build("tool", 2, ""));
        assertOk(download());
        host.stopMirror();

        assertOk(patch(true));

        assertThat(host.installed()).containsExactly("tool 2");
    }

    @Test
    void nothingIsFetchedThatWouldEatTheReserve() {
        host.install("tool", new Build("tool", 1, ""));
        host.publish(new Build("tool", 2, "", Map.of("/opt/tool/data", 20)));
        host.leaveFree("/var", 24);
        host.removeFromMirror("tool");

        // a .deb has more overhead, which rounds up
        String size = manager == PackageManager.APT ? "about 21 MiB" : "about 20 MiB";
        assertRefused(download(), "/var has", size, "6 MiB must stay free");
    }

    @Test
    void aFailedDownloadRemovesWhatItHasFetched() {
        host.install("first second", new Build("first", 1, ""), new Build("second", 1, ""));
        host.publish(new Build("first", 2, ""), new Build("second", 2, ""));
        host.removeFromMirror("second");

        assertThat(download().code()).isNotZero();

        assertThat(host.cached()).isEmpty();
    }

    @Test
    void aPackageIsUnpackedBesideItsOldFiles() {
        host.install("tool", new Build("tool", 1, "", Map.of("/opt/my tool/data", 20)));
        host.publish(new Build("tool", 2, "", Map.of("/opt/my tool/data", 21)));

        host.leaveFree("/opt", 26);
        assertRefused(download(), "/opt has 26 MiB free", "about 21 MiB");
        assertThat(host.cached()).isEmpty();

        host.leaveFree("/opt", 28);
        assertOk(download());
        assertOk(patch(true));
    }

    @Test
    void anyPatchNeedsRoomForAnInitramfsAndAKernelOfAnyNameForAnother() {
        host.shell("head -c 25M /dev/zero >/boot/initrd.img-" + ScratchHost.KERNEL);
        host.install("firmware vendor-core", new Build("firmware", 1, ""), new Build("vendor-core", 1, ""));
        host.leaveFree("/boot", 10);
        assertOk(download());

        host.publish(new Build("firmware", 2, ""));
        assertRefused(download(), "/boot has 10 MiB free", "about 25 MiB");
        host.leaveFree("/boot", 32);
        assertOk(download());

        String kernel = relation("/boot/vmlinuz-6.8.12-9-pve", "/usr/lib/modules/6.8.12-9/vmlinuz");
        host.publish(new Build("vendor-core", 2, "", Map.of(kernel, 5)));
        assertRefused(download(), "/boot has 32 MiB free", "about 55 MiB");
        assertThat(host.cached()).singleElement().asString().contains("firmware");
    }
}
