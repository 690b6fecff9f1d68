package io.quiesce.stacks.vxvm.steps.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.core.basics.Json;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords.DatedLeaveRecord;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.SampleVcs;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

class LeaveRecordTest {

    private static ClusterMount mount(String point, String primary) {
        return new ClusterMount("datadg/datavol", point, "", false, "", primary, "");
    }

    @Test
    void aRepeatedStepKeepsEachThingOnceAndInOrder() {
        GroupMove database = new GroupMove("oradb", "vx-1", false);
        GroupMove mounts = new GroupMove("ora_mnt", "", true);

        LeaveRecord record = LeaveRecord.EMPTY
                .withGroup(database)
                .withGroup(mounts)
                .withGroup(database)
                .withApplication("collector")
                .withApplication("batch")
                .withApplication("collector")
                .withPrimary("/weblogs")
                .withPrimary("/oradata")
                .withPrimary("/weblogs");

        assertThat(record.groups()).containsExactly(database, mounts);
        assertThat(record.applications()).containsExactly("collector", "batch");
        assertThat(record.primaries()).containsExactly("/weblogs", "/oradata");
    }

    @Test
    void keepsAMountAsItWasFirstSeen() {
        LeaveRecord record = LeaveRecord.EMPTY
                .withMount(mount("/data", "vb-1"))
                .withMount(mount("/data", "vb-2"))
                .withMount(mount("/other", "vb-2"));

        assertThat(record.mounts()).containsExactly(mount("/data", "vb-1"), mount("/other", "vb-2"));
    }

    @Test
    void ofARunThatHasAskedNothingYetIsNotPastReturn() {
        LeaveRecord record = LeaveRecord.EMPTY.withNode("vx-3").withApplication("collector");

        assertThat(record.isPastReturn()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(
            value = LeaveProgress.class,
            mode = Mode.EXCLUDE,
            names = {"NOT_ASKED", "BACK"})
    void isPastReturnFromTheMomentBeforeTheLeaveIsSent(LeaveProgress leave) {
        assertThat(LeaveRecord.EMPTY.withLeave(leave).isPastReturn()).isTrue();
    }

    @Test
    void isBeforeTheReturnAgainWhenTheNodeHasNotTakenTheRequest() {
        LeaveRecord record = LeaveRecord.EMPTY.withLeave(LeaveProgress.ASKED).withLeave(LeaveProgress.NOT_ASKED);

        assertThat(record.isPastReturn()).isFalse();
    }

    @Test
    void ofARejoinHasAskedNobodyToLeave() {
        LeaveRecord record = LeaveRecord.EMPTY.withNode("vx-3").withLeave(LeaveProgress.BACK);

        assertThat(record.isPastReturn()).isFalse();
    }

    @Test
    void losesNothingWhenOneThingChanges() {
        LeaveRecord whole = whole();

        LeaveRecord changed = whole.withLeave(LeaveProgress.OUT);

        assertThat(changed.withLeave(whole.leave())).isEqualTo(whole);
    }

    @Test
    void survivesJson() throws Exception {
        ObjectMapper json = new ObjectMapper();

        assertThat(json.readValue(json.writeValueAsString(whole()), LeaveRecord.class))
                .isEqualTo(whole());
    }

    private static LeaveRecord whole() {
        return LeaveRecord.EMPTY
                .withNode("vx-3")
                .withGroup(new GroupMove("oradb", "vx-1", false))
                .withApplication("collector")
                .withMount(new ClusterMount("datadg/datavol", "/data", "nightly", true, "backup", "vx-3", ""))
                .withPrimary("/oradata")
                .withLeave(LeaveProgress.ACCEPTED);
    }

    /** Without the run that brought the node back, an older one would say that the node is still out. */
    @Test
    void theLastRecordOfANodeIsItsLatestLeaveOrRejoin() {
        LeaveRecord ofNode = LeaveRecord.EMPTY.withNode("vx-1");
        DatedLeaveRecord rejected = new DatedLeaveRecord("rejected", Instant.EPOCH, ofNode);
        DatedLeaveRecord back = new DatedLeaveRecord("back", Instant.EPOCH, ofNode.withLeave(LeaveProgress.BACK));
        DatedLeaveRecord out = new DatedLeaveRecord("out", Instant.EPOCH, ofNode.withLeave(LeaveProgress.OUT));

        assertThat(LeaveRecords.lastByNode(List.of(rejected, back, out))).containsOnly(Map.entry("vx-1", back));
    }

    @Test
    void aLaterMoveOfAGroupTakesThePlaceOfTheEarlierOneAndRemembersWhatRan() {
        SampleVcs vcs = new SampleVcs();
        vcs.database("db").on("a");
        GroupMove first = vcs.move("db");
        vcs.group("db").without("a", "db_lsnr").disabledOn("b");

        LeaveRecord record = LeaveRecord.EMPTY.withGroup(first).withGroup(vcs.move("db"));

        assertThat(record.groups()).singleElement().satisfies(move -> {
            assertThat(move.to()).isEqualTo("c");
            assertThat(move.contents()).isEqualTo(first.contents());
        });
    }

    @Test
    void recordingAMoveAgainChangesNothing() {
        SampleVcs vcs = new SampleVcs();
        vcs.database("db").on("a");
        LeaveRecord once = LeaveRecord.EMPTY.withGroup(vcs.move("db"));

        assertThat(once.withGroup(vcs.move("db"))).isEqualTo(once);
        assertThat(Json.read("a record", Json.write(once), LeaveRecord.class)).isEqualTo(once);
    }

    @Test
    void keepsEachInstanceOfAParallelGroup() {
        GroupMove here = new GroupMove("web", "", false);
        GroupMove elsewhere = new GroupMove("web", "b", false, "b", List.of("db"), List.of());

        assertThat(LeaveRecord.EMPTY.withGroup(here).withGroup(elsewhere).groups())
                .containsExactly(here, elsewhere);
    }

    /** Otherwise the way back would mount /db/logs before /db. */
    @Test
    void aGroupWhoseProgramsStoppedEarlyTakesItsPlannedPlace() {
        GroupMove logs = new GroupMove("logs", "", true, "", List.of(), List.of("/db/logs"));
        GroupMove db = new GroupMove("db", "", true, "", List.of(), List.of("/db"));

        LeaveRecord record = LeaveRecord.EMPTY.withGroup(db).withGroup(logs).inOrderOf(List.of(logs, db));

        assertThat(record.groups()).containsExactly(logs, db);
    }
}
