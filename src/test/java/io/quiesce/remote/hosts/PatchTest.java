package io.quiesce.remote.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the scripts in a real shell. The outputs are those of apt 2.6, dnf 4.14 and zypper 1.14, which {@link PackageManagersIT} runs. */
class PatchTest {

    private static final Target NODE = new Target("plain", "n1");
    private static final List<String> STACK = List.of("ceph-*", "librados?");
    private static final Patch.Limits LIMITS = new Patch.Limits(STACK, List.of());

    @TempDir
    Path directory;

    private SimulatedHost host(String id) {
        return new SimulatedHost(directory)
                .file("/etc/os-release", "ID=" + id + "\n")
                .file("/log", "")
                .program("sed", "exec /bin/sed \"$@\"")
                .program("sort", "exec /usr/bin/sort \"$@\"")
                .program("tail", "exec /usr/bin/tail \"$@\"");
    }

    private SimulatedHost debian(String dryRun) {
        return host("debian").file("/dry", dryRun).program("apt-get", """
                case $* in *update) ;; -s*) cat /dry ;; *) echo "$DEBIAN_FRONTEND $*" >>$root/log ;; esac""");
    }

    private static Exited patch(SimulatedHost host) {
        return (Exited) host.run(NODE, Patch.command("auto", LIMITS, Duration.ofMinutes(1), false));
    }

    private static Optional<List<String>> touched(SimulatedHost host) {
        return Patch.preview(NODE, STACK, host)
                .orElseThrow()
                .dryRun()
                .asOptional()
                .map(Patch.DryRun::touched);
    }

    private static Optional<Boolean> needed(SimulatedHost host, String line) {
        return RebootNeed.ask(NODE, line, host).asOptional().map(RebootNeed::isNeeded);
    }

    @Test
    void aptWaitsForItsLockAndAsksNothing() {
        SimulatedHost host = debian("Inst shop [1] (2 local [all])\nConf shop (2 local [all])\n");

        assertThat(patch(host).code()).isZero();
        assertThat(host.read("/log")).contains("noninteractive -y", "DPkg::Lock::Timeout=600", "--force-confold");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Inst librados2:i386 [1] (2 local [i386])", "Remv librados2 [1]", "Purg librados2 [1]"})
    void nothingIsInstalledIfAPackageOfTheStackWouldChangeOrGo(String line) {
        SimulatedHost host = debian("Inst shop [1] (2 local [all])\n" + line + "\n");

        assertThat(touched(host)).contains(List.of("librados2"));
        assertThat(patch(host).err().text()).contains("librados2");
        assertThat(host.read("/log")).isEmpty();
    }

    @Test
    void aPatchAfterItsDownloadSkipsTheRefreshButNotTheDryRun() {
        SimulatedHost host = debian("").program("apt-get", "case $* in *update) exit 100 ;; -s*) cat /dry ;; esac");
        Command patch = Patch.command("auto", LIMITS, Duration.ofMinutes(1), true);

        assertThat(((Exited) host.run(NODE, patch)).code()).isZero();
        assertThat(((Exited) host.file("/dry", "Remv librados2 [1]\n").run(NODE, patch)).ok())
                .isFalse();
    }

    @Test
    void aFailedDryRunIsNoPermission() {
        SimulatedHost host = debian("").without("/dry");

        assertThat(touched(host)).isEmpty();
        assertThat(patch(host).ok()).isFalse();
        assertThat(host.read("/log")).isEmpty();
    }

    @Test
    void dnfCountsWhatIsReplacedButNotWhatIsSkipped() {
        SimulatedHost host = host("rhel").program("apt-get", "exit 1").program("dnf", "cat /dry; exit 1");
        host.file("/dry", """
                Dependencies resolved.
                 Package      Architecture   Version   Repository   Size
                Upgrading:
                 ceph-base    noarch         2-1       local        6.0 k
                Installing:
                 other        noarch         2-1       local        6.0 k
                     replacing  librados2.noarch 1-1
                Skipping packages with broken dependencies:
                 ceph-mon     noarch         2-1       local        6.0 k

                Transaction Summary
                Operation aborted.
                """);

        assertThat(touched(host)).contains(List.of("ceph-base", "librados2"));
        assertThat(touched(host.file("/dry", "Error: Cache-only enabled but no cache for 'local'\n")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 1", "102, 0, 1", "103, 0, 2", "7, 7, 1", "107, 107, 1"})
    void zypperSucceedsIfItAsksForARebootAndRunsAgainAfterItsOwnUpdate(int first, int code, int updates) {
        SimulatedHost host = host("sles").program("zypper", """
                case $* in *update) [ -s $root/log ] && code=0 || code=%d; echo update >>$root/log; exit $code ;; esac""".formatted(first));

        assertThat(patch(host).code()).isEqualTo(code);
        assertThat(host.read("/log").lines()).hasSize(updates);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rhel | dnf    | 0   | 107 | Error in POSTTRANS scriptlet in rpm package kernel-core
            rhel | dnf    | 1   | 107 | >>> Non-critical error in %post scriptlet: shop-0:2-1.noarch
            sles | zypper | 102 | 107 | warning: %post(shop-2-1.noarch) scriptlet failed, exit status 1
            sles | zypper | 0   | 107 | shop-2-1.noarch.rpm %posttrans script failed (returned 1)
            rhel | dnf    | 0   | 0   | Running scriptlet: libgpg-error-1.42-5.el9.x86_64
            rhel | dnf    | 1   | 1   | Error: Transaction test error:
            """)
    void aFailedScriptOfAnRpmPackageHasItsOwnExitCode(String id, String program, int own, int code, String line) {
        SimulatedHost host = host(id).program(
                        program,
                        "case $* in *'-y upgrade'|*update) printf %%s '%s' >&2; exit %d ;; esac".formatted(line, own));

        Exited result = patch(host);

        assertThat(result.code()).isEqualTo(code);
        assertThat(result.out().text() + result.err().text()).contains(line);
    }

    @Test
    void aHostWithoutAKnownPackageManagerIsFoundOut() {
        assertThat(Patch.preview(NODE, STACK, host("alpine")).orElseThrow().manager())
                .isEmpty();
        assertThat(needed(host("alpine"), "auto")).isEmpty();
    }

    @Test
    void onlyInstalledPackagesOfTheStackAreCompared() {
        SimulatedHost host = debian("").program("dpkg-query", """
                printf '%s\\n' 'ceph-osd 2 hold ok installed' 'ceph-mon 1 deinstall ok config-files' 'shop 2 install ok installed'""");

        List<String> now = Patch.installed(NODE, STACK, host).orElseThrow();

        assertThat(Patch.differences(List.of("ceph-mon 1", "ceph-osd 1"), now))
                .containsExactly("ceph-mon (removed, was 1)", "ceph-osd (2, was 1)");
        assertThat(Patch.installed(NODE, STACK, host.program("dpkg-query", "exit 2"))
                        .asOptional())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "6.1.0-9-amd64, 6.1.0-10-amd64, 50, true",
        "6.1.0-10-amd64, 6.1.0-9-amd64, 50, false",
        "6.1.0-10-amd64, 6.1.0-10-rt-amd64, 50, false",
        "6.12.43+deb13-amd64, 6.12.48+deb13-amd64, 50, true",
        "6.12.90+deb13-amd64, 6.12.90+deb13.1-amd64, 50, true",
        "6.12.90+deb13.1-amd64, 6.12.90+deb13-amd64, 50, false",
        "6.12.74+deb13-amd64, 6.12.74+deb13+1-amd64, 50, true",
        "6.12.74+deb13+1-amd64, 6.12.74+deb13-amd64, 50, false",
        "6.1.0-28-amd64, 6.12.43+deb13-amd64, 50, true",
        "6.8.9-x64v3-xanmod1, 6.8.9-x64v3-xanmod2, 50, true",
        "6.6.31+rpt-rpi-v7, 6.6.31+rpt-rpi-v8, 50, false",
        "6.8.12-9-pve, 6.8.12-10-pve, 50, true",
        "6.8.12, 6.9.1, 50, true",
        "6.1.0-10-amd64, 6.1.0-9-amd64, 150, true"
    })
    void debianNoticesANewKernelWithoutAnyHook(String running, String other, int writtenAt, boolean isNeeded) {
        SimulatedHost host = debian("")
                .file("/proc/stat", "btime 100\n")
                .program("uname", "echo " + running)
                .program("stat", "echo " + writtenAt)
                .program("ls", "printf '%%s\\n' grub vmlinuz vmlinuz-%s vmlinuz-%s".formatted(running, other));

        assertThat(needed(host, "auto")).contains(isNeeded);
        assertThat(needed(host.file("/var/run/reboot-required", ""), "auto")).contains(true);
    }

    @ParameterizedTest
    @CsvSource({
        "rhel, dnf, 0, Reboot should not be necessary., false",
        "rhel, dnf, 1, Reboot is required to fully utilize these updates., true",
        "rhel, dnf, 1, No such command: needs-restarting.,",
        "sles, zypper, 0, Reboot is probably not necessary., false",
        "sles, zypper, 102, Reboot is suggested, true",
        "sles, zypper, 1, Unexpected exception.,"
    })
    void anErrorOfDnfOrZypperIsNoAnswer(String id, String program, int code, String output, Boolean isNeeded) {
        SimulatedHost host = host(id).program(program, "echo '%s'; exit %d".formatted(output, code));

        assertThat(needed(host, "auto")).isEqualTo(Optional.ofNullable(isNeeded));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '"', textBlock = """
            exit 0                                          # true
            cat /var/run/reboot-required                    # false
            exit 2                                          #
            gone -r                                         #
            ! gone -r                                       #
            ! gone -r >/dev/null 2>&1                       #
            ! /opt/gone -r 2>/dev/null                      #
            gone 2>&1 | awk '/a|b/ { exit 0 } END { exit 1 }' #
            gone -r; [ $? = 1 ]                             #
            true && ! gone                                  #
            ! false                                         # true
            echo 'a | gone' | awk '{ exit 1 }'              # false
            if command -v gone; then gone; else false; fi   # false
            """)
    void aLineWhoseProgramIsMissingGivesNoAnswer(String line, Boolean isNeeded) {
        assertThat(needed(host("debian"), line)).isEqualTo(Optional.ofNullable(isNeeded));
    }

    @ParameterizedTest
    @CsvSource({
        "needs-restarting -r, true",
        "sudo /usr/bin/needs-restarting --reboothint >/dev/null 2>&1, true",
        "cd /; dnf -q needs-restarting -r, true",
        "! needs-restarting -r, false",
        "needs-restarting -r; [ $? = 1 ], false",
        "needs-restarting -r | grep -q required, false",
        "needs-restarting -r && exit 1 || exit 0, false"
    })
    void aBareNeedsRestartingIsRecognised(String line, boolean isInverted) {
        assertThat(RebootNeed.isInverted(line)).isEqualTo(isInverted);
    }

    @Test
    void theProbeOfABootNamesFailedUnitsAndWhatARebootLacks() {
        SimulatedHost host = host("debian").program("uname", "echo n1").program("id", "echo 1000");
        assertThat(Boot.read(NODE, host).orElseThrow().lacks()).containsExactlyInAnyOrder(Boot.Lack.values());

        host.program("id", "echo 0").program("systemctl", """
                case $1 in is-*) echo degraded; exit 1 ;; *) echo 'data.mount loaded failed failed /data' ;; esac""");
        Boot boot = Boot.read(NODE, host).orElseThrow();

        assertThat(boot.lacks()).isEmpty();
        assertThat(boot.failedUnits()).containsExactly("data.mount");
    }

    @Test
    void theProbeOfAnEndedPatchReadsItsExitCode() {
        SimulatedHost host = host("debian").program("ps", "true").file("/.quiesce/failed.patch/rc", "100\n");
        CommandRunner atHome = host.sendingThrough((target, probe) -> host.run(
                target,
                Command.readOnly(probe.id(), "cd %s; %s".formatted(directory, probe.line()), probe.deadline())));

        assertThat(RunningJob.state(NODE, "failed.patch", atHome).orElseThrow())
                .isEqualTo(new RunningJob.JobState(false, OptionalInt.of(100)));
        assertThat(RunningJob.state(NODE, "killed.patch", atHome).orElseThrow())
                .isEqualTo(new RunningJob.JobState(false, OptionalInt.empty()));
    }
}
