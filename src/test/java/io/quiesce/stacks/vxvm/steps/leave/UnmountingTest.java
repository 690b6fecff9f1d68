package io.quiesce.stacks.vxvm.steps.leave;

import static io.quiesce.stacks.vxvm.steps.Leaving.DATA;
import static io.quiesce.stacks.vxvm.steps.Leaving.MONDAY;
import static io.quiesce.stacks.vxvm.steps.Leaving.mounted;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.PrimaryMove;
import io.quiesce.stacks.vxvm.steps.Leaving;
import io.quiesce.stacks.vxvm.steps.leave.Unmounting.AllUnmounted;
import io.quiesce.stacks.vxvm.steps.leave.Unmounting.AskVcs;
import io.quiesce.stacks.vxvm.steps.leave.Unmounting.InUse;
import io.quiesce.stacks.vxvm.steps.leave.Unmounting.MovePrimary;
import io.quiesce.stacks.vxvm.steps.leave.Unmounting.Unmount;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class UnmountingTest {

    private static final DrainRow ORACLE = new DrainRow("pid 4242 (oracle)", "vx3", "oradg/oravol", "process");
    private static final PrimaryMove PRIMARY = new PrimaryMove("/data", "vx1");
    private static final GroupMove MOUNTS = new GroupMove("ora_mnt", "", true);
    private static final ClusterMount DATA_AS_PRIMARY =
            new ClusterMount("oradg/oravol", "/data", "", false, "", "vx3.lab", "");
    private static final LeavePlan PLAN = Leaving.plan(List.of(MOUNTS), List.of(PRIMARY), "");

    private static final AskVcs OFFLINE =
            new AskVcs(new GroupRequest(GroupRequest.Kind.STOP, MOUNTS, "", List.of(), "vx3.lab"));

    private static Predicate<GroupRequest> group(String... states) {
        return request -> request.isDone(Leaving.vcs("ora_mnt", false, "CFSMount", states), List.of());
    }

    @Test
    void thePrimaryMovesBeforeAnythingElse() {
        assertThat(Unmounting.next(PLAN, Set.of(), mounted(MONDAY, DATA_AS_PRIMARY), List.of(ORACLE), group("ONLINE")))
                .isEqualTo(new MovePrimary(PRIMARY));
    }

    /** No other node could become the primary, so a handover would be refused again and again. */
    @Test
    void aFileSystemThatNobodyElseHasMountedIsUnmountedByItsPrimary() {
        assertThat(Unmounting.next(PLAN, Set.of("/data"), mounted(DATA_AS_PRIMARY), List.of(), group("ONLINE")))
                .isEqualTo(OFFLINE);
    }

    @Test
    void aMemberThatDoesNotAnswerMayHaveTheFileSystemMounted() {
        Reading<Boolean> no = new Reading.Read<>(false);
        Reading<Boolean> silent =
                new Reading.NotRead<>("silent", new CommandResult.Exited(1, Output.EMPTY, Output.EMPTY));

        assertThat(Unmounting.isAlone(List.of(no, no))).isTrue();
        assertThat(Unmounting.isAlone(List.of(no, new Reading.Read<>(true)))).isFalse();
        assertThat(Unmounting.isAlone(List.of(no, silent))).isFalse();
    }

    @Test
    void nothingIsUnmountedUnderAProgramThatNobodyAgreedToCutOff() {
        assertThat(Unmounting.next(PLAN, Set.of(), mounted(MONDAY, DATA), List.of(ORACLE), group("ONLINE")))
                .isEqualTo(new InUse(List.of(ORACLE)));
    }

    @Test
    void aCheckpointGoesBeforeItsFileSystem() {
        assertThat(Unmounting.next(PLAN, Set.of(), mounted(DATA, MONDAY), List.of(), group("ONLINE")))
                .isEqualTo(new Unmount(MONDAY));
    }

    @Test
    void unmountsAGroupsFileSystemByTakingTheGroupOffline() {
        assertThat(Unmounting.next(PLAN, Set.of(), mounted(DATA), List.of(), group("ONLINE")))
                .isEqualTo(OFFLINE);
        assertThat(Unmounting.next(PLAN, Set.of(), mounted(DATA), List.of(), group("ONLINE", "STOPPING")))
                .isEqualTo(OFFLINE);
    }

    @Test
    void unmountsAFileSystemDirectlyIfItsGroupIsOffline() {
        assertThat(Unmounting.next(PLAN, Set.of(), mounted(DATA), List.of(), group("OFFLINE")))
                .isEqualTo(new Unmount(DATA));
    }

    @Test
    void nothingIsLeftOnceAllIsUnmounted() {
        assertThat(Unmounting.next(PLAN, Set.of(), Leaving.CLOSED, List.of(), group("OFFLINE")))
                .isEqualTo(new AllUnmounted());
        assertThat(Unmounting.next(Leaving.plan(), Set.of(), Leaving.CLOSED, List.of(ORACLE), any -> false))
                .isEqualTo(new AllUnmounted());
    }
}
