package io.quiesce.scenario.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.stacks.vxvm.plan.OpenVolumeCode;
import io.quiesce.support.Part;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node leaves and rejoins variants of vx-lab. The lab's state and effects are the judge. */
@Tag(Part.LAB)
class LayoutsIT extends LayoutScenarioIT {

    private static final String LONG_WAIT = "Task_DecideLongMove";

    @Test
    void theNodeStaysAMemberUntilItsSwitchedGroupIsOnline() throws IOException, InterruptedException {
        layout.apply("slow-start-on-target");
        Run leave = start(LEAVE, Run.with(variablesFor("vx-2"), "drainLimit", "PT5S"));
        leave.approve();

        leave.awaitTask(LONG_WAIT);
        awaitUntil(() -> byHand("vx-1", "hagrp -state web -sys vx-1").contains("STARTING"));
        assertThat(layout.inService()).contains("vx-2 member", "vx-2 /weblogs").noneMatch(it -> it.endsWith("httpd"));
        leave.decide("operator", LONG_WAIT, "wait");
        assertThat(happened("leave begun")).isEmpty();

        layout.letPass(Duration.ofDays(1));
        assertEndsGreen(leave, LEFT);
        assertThat(layout.inService()).contains("vx-1 httpd").doesNotContain("vx-2 member");
    }

    @Test
    void aFailoverGroupOfMountsIsSwitchedWithItsApplication() throws IOException {
        layout.apply("failover-group-of-mounts");
        Set<String> before = layout.inService();

        assertEndsGreen(leaving("vx-2"), LEFT);
        assertThat(history())
                .containsSubsequence(
                        "vx-2 group offline web",
                        "vx-2 unmounted /weblogs",
                        "vx-1 mounted /weblogs",
                        "vx-1 group online web",
                        "vx-2 leave begun vx-2");

        assertRejoinRestores(before);
    }

    @Test
    void aProgramInTheCvmGroupStopsBeforeTheLeave() throws IOException {
        layout.apply("program-in-cvm-group");
        Set<String> before = layout.inService();

        assertEndsGreen(leaving("vx-2"), LEFT);
        assertThat(history()).containsSubsequence("vx-2 resource offline voter", "vx-2 leave begun vx-2");

        assertRejoinRestores(before);
    }

    @Test
    void anApplicationStopsBeforeTheDatabaseGroupUnmountsItsFiles() throws IOException {
        layout.apply("application-on-database-mount");
        Set<String> before = layout.inService();

        assertEndsGreen(leaving("vx-3"), LEFT);
        assertThat(history()).containsSubsequence("vx-3 application stopped collector", "vx-3 unmounted /dbdata");

        assertEndsGreen(rejoining("vx-3"), BACK);
        assertThat(layout.inService()).isEqualTo(before);
    }

    @Test
    void aGroupWithADisabledResourceArrivesAlthoughItStaysPartial() throws IOException {
        layout.apply("disabled-resource");
        Set<String> before = layout.inService();

        assertEndsGreen(leaving("vx-2"), LEFT);
        assertThat(layout.inService()).contains("vx-1 portald");
        assertThat(byHand("vx-1", "hagrp -state portal -sys vx-1")).isEqualTo("PARTIAL\n");

        assertRejoinRestores(before);
    }

    @Test
    void nobodyIsAskedToRemoveTheExportOfAShare() throws IOException {
        layout.apply("export-of-a-share");
        assertThat(byHand("vx-2", "exportfs")).contains("/app");
        Run leave = start(LEAVE, variablesFor("vx-2"));

        ShownFindings.of(leave).assertLacks(OpenVolumeCode.HELD_BY_EXPORT);
        leave.approve();

        assertEndsGreen(leave, LEFT);
        assertThat(byHand("vx-1", "exportfs")).contains("/app");
    }

    @Test
    void groupsPassOverASystemOnWhichOneOfThemIsDisabled() throws IOException {
        layout.apply("disabled-target");

        assertEndsGreen(leaving("vx-2"), LEFT);

        assertThat(layout.inService()).contains("vx-3 stored", "vx-3 frontd");
    }

    @Test
    void aNestedMountIsUnmountedFirstAndMountedLast() throws IOException {
        layout.apply("nested-mount");
        Set<String> before = layout.inService();

        assertEndsGreen(leaving("vx-2"), LEFT);
        assertRejoinRestores(before);

        assertThat(history())
                .containsSubsequence(
                        "vx-2 unmounted /weblogs/old",
                        "vx-2 unmounted /weblogs",
                        "vx-2 mounted /weblogs",
                        "vx-2 mounted /weblogs/old",
                        "vx-2 group online web");
    }

    @Test
    void aBindMountComesBackWithItsDirectoryAndOptions() throws IOException {
        byHand("vx-2", "mkdir -p /weblogs/inbox /srv/inbox && mount -o bind,ro /weblogs/inbox /srv/inbox");
        Set<String> before = layout.inService();

        assertEndsGreen(leaving("vx-2"), LEFT);
        assertRejoinRestores(before);

        assertThat(byHand("vx-2", "cat /proc/self/mountinfo")).containsOnlyOnce(" /inbox /srv/inbox ro ");
        assertThat(history())
                .containsSubsequence(
                        "vx-2 unmounted /srv/inbox",
                        "vx-2 unmounted /weblogs",
                        "vx-2 mounted /weblogs",
                        "vx-2 bound /srv/inbox");
    }

    @Test
    void aSlowLsofDoesNotBlockThePlan() throws IOException {
        layout.apply("slow-lsof");
        Run leave = start(LEAVE, variablesFor("vx-2"));

        assertThat(leave.shown("Task_ApprovePlan", "planView").asText())
                .contains("(httpd, user apache)")
                .doesNotContain("\"blocks\"");

        leave.decide("operator", "Task_ApprovePlan", "reject");
        assertEnd(leave, "End_PlanWasRejected");
    }

    private void assertRejoinRestores(Set<String> before) throws IOException {
        assertEndsGreen(rejoining("vx-2"), BACK);
        assertThat(layout.inService()).isEqualTo(before);
    }
}
