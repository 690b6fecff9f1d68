package io.quiesce.stacks.vxvm.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rows have the form that Linux printed for such mounts of a tmpfs. Only the type and its options are changed. */
class BindMountsTest {

    private static final String FILEVOL = " shared:2 - vxfs /dev/vx/dsk/filedg/filevol"
            + " rw,delaylog,largefiles,ioerror=mdisable,cluster,crw,mntlock=VCS";
    private static final String ROOT = "72 52 8:2 / / rw,relatime shared:1 - xfs /dev/sda2 rw";
    private static final String FILES = "73 72 0:45 / /files rw,nosuid,relatime" + FILEVOL;
    private static final String INBOX = "74 72 0:45 /inbox /srv/inbox rw,nosuid,relatime" + FILEVOL;
    private static final String WHOLE = "75 72 0:45 / /srv/all rw,nosuid,relatime" + FILEVOL;

    private static ClusterMount last(String... rows) {
        MountTable table = MountTable.read(List.of(rows));
        return table.mount(table.rows().get(rows.length - 1), "vx-2");
    }

    private static Optional<MountObstacle> obstacle(String of, String... rows) {
        MountTable table = MountTable.read(List.of(rows));
        return table.obstacle(table.rows().get(List.of(rows).indexOf(of)));
    }

    @Test
    void aBoundDirectoryIsBoundAgain() {
        assertThat(Mounts.mountLine(last(ROOT, FILES, INBOX))).isEqualTo("mount --bind /files/inbox /srv/inbox");
        assertThat(obstacle(INBOX, ROOT, FILES, INBOX, WHOLE)).isEmpty();
    }

    @Test
    void aSecondMountOfTheWholeFileSystemIsABindMount() {
        assertThat(Mounts.mountLine(last(ROOT, FILES, WHOLE))).isEqualTo("mount --bind /files /srv/all");
    }

    @Test
    void aBindMountLeavesTheLockAndThePrimaryToItsSource() {
        ClusterMount bind = last(ROOT, FILES, INBOX);

        assertThat(Mounts.unmountLine(bind)).isEqualTo("umount /srv/inbox");
        assertThat(bind.primary()).isEmpty();
    }

    @Test
    void anOrdinaryMountHasItsFlagsAndTheOptionsOfItsFileSystem() {
        assertThat(last(ROOT, INBOX, FILES).options())
                .isEqualTo("rw,nosuid,relatime,delaylog,largefiles,ioerror=mdisable,cluster,crw");
        assertThat(last(ROOT, FILES.replace("rw,delaylog", "ro,delaylog")).options())
                .startsWith("ro,nosuid,");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "ro,nosuid,relatime; ro,nosuid,relatime",
                "rw,noexec,noatime; rw,noexec,noatime,suid",
                "rw,nosuid; rw,nosuid,strictatime"
            })
    void aBindMountGetsItsOwnFlagsOrIsRemovedAgain(String flags, String options) {
        ClusterMount bind = last(ROOT, FILES, "76 72 0:45 /a\\040b /srv/ro " + flags + FILEVOL);

        assertThat(Mounts.mountLine(bind))
                .isEqualTo(
                        "mount --bind '/files/a b' /srv/ro"
                                + " && { mount -o remount,bind,%s /srv/ro || { umount /srv/ro; false; }; }",
                        options);
    }

    @Test
    void aSourceThatIsDeletedUnmountedOrCoveredIsAnObstacle() {
        String deleted = "77 72 0:45 /gone//deleted /srv/gone rw,nosuid,relatime" + FILEVOL;
        String overInbox = "78 73 0:46 / /files/inbox rw - tmpfs tmpfs rw";

        assertThat(obstacle(deleted, ROOT, FILES, deleted)).contains(MountObstacle.SOURCE_UNREACHABLE);
        assertThat(obstacle(INBOX, ROOT, FILES, INBOX, overInbox)).contains(MountObstacle.SOURCE_UNREACHABLE);
        assertThat(obstacle(INBOX, ROOT, INBOX)).contains(MountObstacle.SOURCE_UNREACHABLE);
        assertThat(last(ROOT, INBOX).isBind()).isTrue();
    }

    @Test
    void aCoveredMountIsAnObstacle() {
        String onTop = "78 73 0:46 / /files rw - tmpfs tmpfs rw";
        String overSrv = "78 72 0:46 / /srv rw - tmpfs tmpfs rw";

        assertThat(obstacle(FILES, ROOT, FILES, onTop)).contains(MountObstacle.COVERED);
        assertThat(obstacle(INBOX, ROOT, FILES, INBOX, overSrv)).contains(MountObstacle.COVERED);
    }

    @Test
    void anAutomountPointUnderAMountIsNoObstacle() {
        String files = FILES.replace("73 72", "73 60");

        assertThat(obstacle(files, ROOT, "60 72 0:30 / /files rw - autofs systemd-1 rw,fd=29", files))
                .isEmpty();
    }

    @Test
    void aPropagatedCopyIsAnObstacle() {
        String old = "80 73 0:47 / /files/old rw,relatime shared:4 - vxfs /dev/vx/dsk/filedg/oldvol rw";
        String copy = "81 75 0:47 / /srv/all/old rw,relatime shared:4 - vxfs /dev/vx/dsk/filedg/oldvol rw";

        assertThat(obstacle(copy, ROOT, FILES, WHOLE, old, copy)).contains(MountObstacle.PROPAGATED);
        assertThat(obstacle(old, ROOT, FILES, WHOLE, old, copy)).isEmpty();
    }

    @Test
    void aForeignFileSystemBelowABindMountHoldsTheVolume() {
        MountTable table = MountTable.read(List.of(
                ROOT,
                FILES,
                INBOX,
                "78 74 0:46 / /srv/inbox/cache rw - tmpfs  rw",
                "79 72 0:4 net:[4026532] /run/netns/a rw shared:5 master:3 - nsfs nsfs rw"));
        Holders holders = new Holders(table, Map.of("filedg/filevol", Set.of("filedg/filevol")));

        holders.addSubmounts();

        assertThat(holders.byVolume(Set.of()).get("filedg/filevol"))
                .containsExactly(
                        new Holder(HolderKind.MOUNT, "/files"),
                        new Holder(HolderKind.MOUNT, "/srv/inbox"),
                        new Holder(HolderKind.SUBMOUNT, "/srv/inbox/cache"));
    }

    @Test
    void theSourceIsStoredAndEarlierRecordsHaveNone() {
        ClusterMount bind = last(ROOT, FILES, INBOX);
        String earlier = """
                {"volume":"dg/vol","point":"/data","checkpoint":"","lock":false,"lockKey":"","primary":"","options":"rw"}""";

        assertThat(Json.read("a mount", Json.write(bind), ClusterMount.class)).isEqualTo(bind);
        assertThat(Json.read("a mount", earlier, ClusterMount.class).isBind()).isFalse();
    }
}
