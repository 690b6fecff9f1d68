package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.plan.OpenVolumeCode;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the mount table and lsof tell a leave about the cluster file system /data. */
@Tag(Part.STORIES)
class HolderStoriesIT extends Story<ScriptedVcs> {

    private static final String CLEAN = "End_NodeHasLeftCleanly";
    private static final String DATA_ROW = "(?m)^(?<id>\\d+) (?<parent>\\d+) (?<device>\\S+) / /data (?<rest>.*)$";
    private static final String NFS_BELOW_DATA = "90 ${id} 0:90 / /data/nfs rw - nfs4 filer:/export rw";

    HolderStoriesIT() {
        super(ScriptedVcs::new);
    }

    /** Adds a row to the mount table while /data is mounted. It may use the groups of {@link #DATA_ROW}. */
    private void mountByHand(String row) {
        hosts.rewrite("vb-2", "mounts", table -> table.replaceAll(DATA_ROW, "$0\n" + row));
    }

    private StoryRun plannedLeave() {
        StoryRun run = start("vxvm-clean-leave", Map.of("node", "vb-2", "drainLimit", "PT10S"));
        run.asks("Task_ApprovePlan");
        return run;
    }

    @Test
    void vcsIsNotAskedToUnmountUntilAForeignMountHasGone() {
        mountByHand(NFS_BELOW_DATA);
        StoryRun run = plannedLeave();
        run.findings().assertHas(OpenVolumeCode.HELD_BY_SUBMOUNT, "nested mount /data/nfs");

        run.approve().asks("Task_DecideLongDrain");
        assertThat(run.lastSample("volumes")).contains("/data/nfs");
        assertThat(hosts.isMounted("vb-2")).isTrue();

        hosts.rewrite("vb-2", "mounts", table -> table);
        run.until("the node has left", () -> !hosts.isMember("vb-2"));
        run.endsAt(CLEAN);
    }

    @Test
    void theDrainDoesNotWaitForAForeignMountOfVcs() {
        mountByHand(NFS_BELOW_DATA);
        String resource = """
                nfs_res Group global data_mnt
                nfs_res Type global Mount
                nfs_res MountPoint global /data/nfs
                nfs_res State vb-1 ONLINE
                nfs_res Flags vb-1
                nfs_res State vb-2 %s
                nfs_res Flags vb-2
                """;
        hosts.rewrite("vb-2", "types", table -> table + "Mount Operations OnOff\n");
        hosts.rewrite(
                "vb-2",
                "resources",
                table -> table + resource.formatted(hosts.isMounted("vb-2") ? "ONLINE" : "OFFLINE"));

        StoryRun run = plannedLeave();

        run.findings().assertLacks(OpenVolumeCode.HELD_BY_SUBMOUNT);
        run.approve().endsAt(CLEAN);
    }

    @Test
    void aBindMountThatCannotBeRestoredBlocksThePlan() {
        mountByHand("90 ${parent} ${device} /gone//deleted /srv/gone ${rest}\n"
                + "91 ${parent} ${device} /inbox /srv/inbox ${rest}");

        StoryRun run = plannedLeave();

        run.findings()
                .assertBlocks(OpenVolumeCode.BIND_SOURCE_UNREACHABLE, "/srv/gone")
                .assertHas(OpenVolumeCode.BIND_MOUNT, "/srv/inbox", "/data/inbox")
                .assertLacks(OpenVolumeCode.PRIMARY_UNKNOWN);
        run.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");
    }

    @Test
    void lsofGetsTheConfiguredTimeout() {
        StoryRun run = plannedLeave();

        run.approve().endsAt(CLEAN);

        assertThat(run.column("select line from command where root_id = ?"))
                .filteredOn(line -> line.contains("lsof"))
                .isNotEmpty()
                .allMatch(line -> line.contains("limit=420\n"));
    }
}
