package io.quiesce.stacks.vxvm.steps.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RejoinPlanTest {

    private static final String STOPPED = "user initiated stop";
    private static final List<String> MEMBERS = List.of("vx-1", "vx-2");
    private static final List<String> BACK = List.of("bring the service group oradb online", "start collector");
    private static final RejoinPlan PLAN = plan("vx-3", Actor.VCS, MEMBERS, STOPPED, "run-1", BACK);

    private static RejoinPlan plan(
            String node, Actor actor, List<String> members, String reason, String run, List<String> back) {
        return new RejoinPlan(
                "vx-lab", node, node + ".lab", actor, "cvm", members, reason, run, "2026-03-14 03:20:00 UTC", back);
    }

    @Test
    void ofTheSameContentHasTheSameHash() {
        assertThat(plan("vx-3", Actor.VCS, List.copyOf(MEMBERS), STOPPED, "run-1", new ArrayList<>(BACK))
                        .hash())
                .isEqualTo(PLAN.hash())
                .matches("[0-9a-f]{64}");
    }

    static Stream<RejoinPlan> differing() {
        List<String> reversed = List.of(BACK.get(1), BACK.get(0));
        return Stream.of(
                new RejoinPlan("b", "vx-3", "vx-3.lab", Actor.VCS, "cvm", MEMBERS, STOPPED, "run-1", "", BACK),
                new RejoinPlan("vx-lab", "vx-3", "b", Actor.VCS, "cvm", MEMBERS, STOPPED, "run-1", "", BACK),
                new RejoinPlan("vx-lab", "vx-3", "vx-3.lab", Actor.VCS, "b", MEMBERS, STOPPED, "run-1", "", BACK),
                plan("vx-4", Actor.VCS, MEMBERS, STOPPED, "run-1", BACK),
                plan("vx-3", Actor.NONE, MEMBERS, STOPPED, "run-1", BACK),
                plan("vx-3", Actor.VCS, List.of("vx-1"), STOPPED, "run-1", BACK),
                plan("vx-3", Actor.VCS, MEMBERS, "user initiated abort", "run-1", BACK),
                plan("vx-3", Actor.VCS, MEMBERS, STOPPED, "run-2", BACK),
                plan("vx-3", Actor.VCS, MEMBERS, STOPPED, "run-1", List.of()),
                plan("vx-3", Actor.VCS, MEMBERS, STOPPED, "run-1", reversed));
    }

    @ParameterizedTest
    @MethodSource("differing")
    void thatDiffersInOnePlaceHasAnotherHash(RejoinPlan other) {
        assertThat(other.hash()).isNotEqualTo(PLAN.hash());
    }

    @Test
    void keepsImmutableCopiesOfItsLists() {
        List<String> members = new ArrayList<>(MEMBERS);
        List<String> back = new ArrayList<>(BACK);
        RejoinPlan plan = plan("vx-3", Actor.VCS, members, STOPPED, "run-1", back);

        members.clear();
        back.clear();

        assertThat(plan).isEqualTo(PLAN);
        assertThatThrownBy(() -> plan.back().clear()).isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void putsThingsBackInTheOrderInWhichTheyNeedEachOther() {
        LeaveRecord record = LeaveRecord.EMPTY
                .withGroup(new GroupMove("web", "", false))
                .withGroup(new GroupMove("oradb", "vx-2", false))
                .withApplication("collector")
                .withApplication("batch")
                .withPrimary("/oradata")
                .withGroup(new GroupMove("web_mnt", "", true))
                .withGroup(new GroupMove("ora_mnt", "", true))
                .withMount(new ClusterMount("rawdg/rawvol", "/raw", "", false, "", "", ""));

        assertThat(RejoinPlan.undoing(record))
                .containsExactly(
                        "bring the service group ora_mnt online",
                        "bring the service group web_mnt online",
                        "mount /raw",
                        "switch the service group oradb back from vx-2",
                        "bring the service group web online",
                        "start batch",
                        "start collector",
                        "become CFS primary of /oradata again");
    }

    @Test
    void putsNothingBackThatWasNotTaken() {
        assertThat(RejoinPlan.undoing(LeaveRecord.EMPTY)).isEmpty();
    }
}
