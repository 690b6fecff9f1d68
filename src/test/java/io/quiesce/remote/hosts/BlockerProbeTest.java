package io.quiesce.remote.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.remote.hosts.Blocker.Kind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockerProbeTest {

    private static final Target NODE = new Target("plain", "n1");

    @TempDir
    Path directory;

    private SimulatedHost host;

    @BeforeEach
    void anIdleHost() {
        host = new SimulatedHost(directory)
                .file("/processes", "      1 Ss   systemd\n    612 Ssl  unattended-upgr\n4199999 S    python3\n")
                .program("ps", "cat /processes")
                .program("ls", "echo '1311 /var/lib/dpkg/lock-frontend'; echo '1312 /var/lib/dpkg/lock'")
                .program("grep", "cat /pid-files")
                .program("busctl", "cat /inhibitors");
    }

    private List<Blocker> blockers() {
        return BlockerProbe.findAll(NODE, host).orElseThrow();
    }

    /** The waiter of unattended-upgrades runs all the time, and only delays a shutdown. */
    @Test
    void otherLocksAndInhibitorsDoNotBlock() {
        host.file("/proc/locks", "1: POSIX  ADVISORY  WRITE 4199999 08:01:41311 0 EOF\n")
                .file(
                        "/inhibitors",
                        "a(ssssuu) 2 \"shutdown\" \"Unattended Upgrades Shutdown\" \"Stop\" \"delay\" 0 612"
                                + " \"sleep:idle\" \"player\" \"shutdown\" \"block\" 1000 77\n");

        assertThat(blockers()).isEmpty();
    }

    @Test
    void theHolderOfALockIsNamedOnceWhateverItIsCalled() {
        host.file("/proc/locks", """
                1: POSIX  ADVISORY  WRITE 4199999 08:01:1311 0 EOF
                1: -> POSIX  ADVISORY  WRITE 4199998 08:01:1311 0 EOF
                2: POSIX  ADVISORY  WRITE 4199999 08:01:1312 0 EOF
                """);

        assertThat(blockers())
                .containsExactly(
                        new Blocker(Kind.PACKAGE_MANAGER, "4199999", "python3", "/var/lib/dpkg/lock-frontend"));
    }

    @Test
    void theSameInodeOnAnotherFileSystemIsNoPackageLock() {
        long ownPid = ProcessHandle.current().pid();
        host.file("/proc/locks", "1: POSIX  ADVISORY  WRITE %d 00:19:1311 0 EOF\n".formatted(ownPid));

        assertThat(blockers()).isEmpty();
    }

    @Test
    void aPidFileCountsOnlyWhileItsProcessLives() {
        host.file("/pid-files", "/var/lib/dnf/rpmdb_lock.pid:4199999\n/var/run/zypp.pid:555\n");

        assertThat(blockers())
                .containsExactly(
                        new Blocker(Kind.PACKAGE_MANAGER, "4199999", "python3", "/var/lib/dnf/rpmdb_lock.pid"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"dpkg", "apt-get", "rpm", "dnf", "zypper"})
    void aPackageManagerBlocksBetweenItsLocksTooUnlessItIsAZombie(String name) {
        host.file("/processes", "70 Z %s <defunct>\n71 S+ %s\n".formatted(name, name));

        assertThat(blockers()).containsExactly(new Blocker(Kind.PACKAGE_MANAGER, "71", name, ""));
    }

    @Test
    void aProcessInAContainerBlocksOnlyIfItHoldsALockOfTheHost() {
        host.file("/processes", "71 S apt-get\n72 S apt-get\n4199999 S dpkg\n")
                .file("/proc/71/status", "Name:\tapt-get\nNSpid:\t71\t1\n")
                .file("/proc/72/status", "Name:\tapt-get\nNSpid:\t72\n")
                .file("/proc/4199999/status", "Name:\tdpkg\nNSpid:\t4199999\t7\n")
                .file("/proc/locks", "1: POSIX  ADVISORY  WRITE 4199999 08:01:1312 0 EOF\n");

        assertThat(blockers())
                .containsExactlyInAnyOrder(
                        new Blocker(Kind.PACKAGE_MANAGER, "72", "apt-get", ""),
                        new Blocker(Kind.PACKAGE_MANAGER, "4199999", "dpkg", "/var/lib/dpkg/lock"));
    }

    @Test
    void anInhibitorCannotHideBehindItsOwnWordsAndDoesNotConcernAPatch() {
        host.file(
                "/inhibitors",
                "a(ssssuu) 2 \"sleep\" \"a\\\\\" \"b\" \"delay\" 0 5"
                        + " \"shutdown:sleep\" \"back|up\" \"the \\\"big\\\" one\" \"block\" 0 977\n");

        assertThat(blockers()).containsExactly(new Blocker(Kind.INHIBITOR, "977", "backup", "the big one"));
        assertThat(BlockerProbe.findPackageManagers(NODE, host).orElseThrow()).isEmpty();
    }

    @Test
    void aHostWithoutLogindHasNoInhibitorsButSilenceIsUnknown() {
        host.program("busctl", "echo 'Failed to connect to bus: No such file or directory' >&2; exit 1");
        assertThat(blockers()).isEmpty();

        host.program("busctl", "echo 'Call failed: Connection timed out' >&2; exit 1")
                .program("ps", "exit 1");
        assertThat(blockers()).extracting(Blocker::kind).containsExactly(Kind.UNKNOWN, Kind.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "package|1|dpkg|\n", "what?\nend of blockers\n"})
    void anIncompleteOrOddAnswerIsNotRead(String answer) {
        assertThat(BlockerProbe.findAll(
                                NODE, new ScriptedCommandRunner().when(".*").prints(answer))
                        .asOptional())
                .isEmpty();
    }
}
