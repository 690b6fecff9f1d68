package io.quiesce.stacks.vxvm.steps.leave;

import static io.quiesce.stacks.vxvm.cluster.Fixtures.volume;
import static io.quiesce.stacks.vxvm.steps.Leaving.membership;
import static io.quiesce.stacks.vxvm.steps.Leaving.read;
import static io.quiesce.stacks.vxvm.steps.Leaving.silent;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Reading;
import io.quiesce.stacks.vxvm.cluster.Fixtures;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.Leaving;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LeaveObstaclesTest {

    private static final Reading<Membership> QUIET = read(membership(MembershipState.MEMBER));
    private static final DrainRow ORACLE = new DrainRow("pid 4242 (oracle)", "vx3", "oradg/oravol", "process");

    private static List<String> obstacles(BeforeLeave before) {
        return LeaveObstacles.find(Leaving.plan(), before);
    }

    private static List<String> obstacles(Reading<Membership> own) {
        return obstacles(new BeforeLeave(own, Optional.empty(), read(Leaving.CLOSED), false, List.of()));
    }

    private static List<String> open(Reading<VolumeUsage> openness, boolean forced, DrainRow... notAgreed) {
        return obstacles(new BeforeLeave(QUIET, Optional.empty(), openness, forced, List.of(notAgreed)));
    }

    private static List<String> withGroups(Reading<Vcs> groups) {
        return obstacles(new BeforeLeave(QUIET, Optional.of(groups), read(Leaving.CLOSED), false, List.of()));
    }

    @Test
    void nothingSpeaksAgainstItInAQuietClusterWhoseVolumesAreClosed() {
        assertThat(obstacles(QUIET)).isEmpty();
        assertThat(withGroups(read(Leaving.vcs("cvm", false, "CVMCluster", "ONLINE"))))
                .isEmpty();
    }

    @Test
    void anUnansweredProbeIsAnObstacle() {
        assertThat(obstacles(Leaving.<Membership>silent())).containsExactly("vx3 could not be asked: no route");

        assertThat(withGroups(silent())).containsExactly("VCS could not be queried: no route");
        assertThat(open(silent(), true)).containsExactly("the state of the volumes could not be read: no route");
    }

    @Test
    void anotherReconfigurationIsAnObstacle() {
        Reading<Membership> unquiet = read(membership(MembershipState.MEMBER, 1));

        assertThat(obstacles(unquiet)).containsExactly("another reconfiguration is running, as seen from vx3");
    }

    @Test
    void aFrozenGroupWouldTakeTheRequestAndDoNothing() {
        assertThat(withGroups(read(Leaving.vcs("cvm", true, "CVMCluster", "ONLINE"))))
                .containsExactly("the service group cvm is frozen, so VCS would not take it offline");
    }

    @Test
    void aGroupOfThePlanThatIsStillInTransitionIsAnObstacle() {
        LeavePlan plan = Leaving.plan(List.of(new GroupMove("web", "", false)), List.of(), "");
        Reading<Vcs> groups = read(Leaving.vcs("web", false, "Application", "ONLINE", "STOPPING"));

        assertThat(LeaveObstacles.find(
                        plan, new BeforeLeave(QUIET, Optional.of(groups), read(Leaving.CLOSED), false, List.of())))
                .containsExactly("the service group web is ONLINE|STOPPING on vx3.lab");
    }

    @ParameterizedTest
    @CsvSource({"ONLINE, OFFLINE, web is back on vx3.lab", "OFFLINE, OFFLINE, web was moved and now runs nowhere"})
    void aMoveThatHasComeUndoneIsAnObstacle(String here, String there, String obstacle) {
        assertThat(afterMove(here, there)).singleElement().asString().contains(obstacle);
    }

    @Test
    void aMovedGroupThatRunsElsewhereIsNoObstacle() {
        assertThat(afterMove("OFFLINE", "ONLINE")).isEmpty();
    }

    private static List<String> afterMove(String here, String there) {
        Fixtures.Cvm cvm = Fixtures.Cvm.ofFour();
        cvm.group("web").onlyOn("vx1").on("vx3", here).on("vx1", there);
        Reading<Vcs> groups = cvm.look("vx3").map(member -> member.vcs().orElseThrow());
        return obstacles(
                new BeforeLeave(QUIET, Optional.of(groups), read(Leaving.CLOSED), false, List.of(), List.of("web")));
    }

    @Test
    void anOpenVolumeIsAnObstacleUnlessTwoPeopleAgreed() {
        Reading<VolumeUsage> mounted = read(Leaving.mounted(Leaving.DATA));

        assertThat(open(mounted, false)).containsExactly("shared volumes are open or mounted");
        assertThat(open(mounted, true)).isEmpty();
        assertThat(open(mounted, true, ORACLE))
                .containsExactly("oradg/oravol was opened again: pid 4242 (oracle) (process)");
    }

    @ParameterizedTest
    @EnumSource(names = {"JOINING", "ABORTING"})
    void aNodeInTransitionIsNotAsked(MembershipState state) {
        assertThat(obstacles(read(membership(state)))).hasSize(1);
    }

    @Test
    void aRawVolumeThatIsOpenIsAnObstacleAndItsHolderIsNamed() {
        VolumeUsage raw =
                new VolumeUsage(1, List.of(volume("oradg/oravol", true)), List.of(), Map.of(), Map.of(), Map.of());

        assertThat(open(read(raw), false, ORACLE)).singleElement().asString().contains("pid 4242");
    }
}
