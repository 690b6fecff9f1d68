package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.plan.RestartCode;
import io.quiesce.stacks.openvstorage.vms.CopyCode;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.story.scripted.ScriptedOpenVStorage.Definition;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Somebody needs web01 while its node ovs-e1 is off, and starts it on ovs-m2. */
@Tag(Part.STORIES)
class SecondCopyStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String RESTART = "open-vstorage-restart";
    private static final String BACK = "End_EnvironmentIsBack";
    private static final String START = "Task_StartVirtualMachines";
    private static final Map<String, Object> NODE = Map.of("node", "ovs-e1");
    private static final Definition WEB = Definition.of("web01");
    private static final String SAME_DISK = " runs on ovs-m2 with the same disk /mnt/vpool1/web01.raw";

    SecondCopyStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    private StoryRun stopNode() {
        return start("open-vstorage-stop-server", NODE).approve().endsWithoutLossAt("End_ServerIsOff");
    }

    private String startElsewhere(Definition definition) {
        String copy = hosts.define("ovs-m2", definition);
        hosts.startWorkload(copy);
        return copy;
    }

    @ParameterizedTest
    @ValueSource(strings = {"web01", "rescue01"})
    void aRestartWarnsOfAGuestThatWasDefinedAnewAndHoldsItUntilTheOldOneIsRemoved(String name) {
        stopNode();
        startElsewhere(WEB.anew(name));

        StoryRun run = start(RESTART);
        run.findings().assertHas(CopyCode.HAS_COPY, "web01", name + SAME_DISK);
        StoryRun.Question held = run.approve().failsAt(START, "ovs-e1");
        assertThat(held.shows("failure").toString()).contains(name + SAME_DISK);
        hosts.undefine("web01");
        held.answer("retry");

        run.endsAt(BACK);
        assertThat(hosts.changes("vm-start")).isEmpty();
        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void aRetryStartsTheGuestOnceItsCopyIsOff() {
        stopNode();
        StoryRun run = start(RESTART);
        run.findings().assertLacks(CopyCode.HAS_COPY).assertLacks(CopyCode.NOT_COMPARED);
        String copy = startElsewhere(WEB.anew("web01"));

        StoryRun.Question held = run.approve().failsAt(START, "ovs-e1");
        hosts.stopWorkload(copy);
        held.answer("retry");

        run.endsWithoutLossAt(BACK);
        assertThat(hosts.changes("vm-start")).containsExactly("web01");
    }

    @Test
    void aGuestThatHasMovedNeedsNoPerson() {
        stopNode();
        startElsewhere(WEB);

        StoryRun run = start(RESTART);
        run.findings().assertLacks(CopyCode.HAS_COPY);

        run.approve().endsWithoutLossAt(BACK);
        assertThat(hosts.changes("vm-start")).isEmpty();
    }

    @Test
    void aSkippedGuestIsADifferenceAndStaysInEffect() {
        start("open-vstorage-shutdown").approve().endsAt("End_EnvironmentIsOff");
        StoryRun run = start(RESTART).approve();
        run.until("the masters", () -> hosts.isUp("ovs-m2"));
        startElsewhere(WEB.anew("web01"));

        run.failsAt(START, "ovs-e1").answer("skip");
        StoryRun.Question review = run.asks("Task_ReviewDifferences");
        assertThat(review.shows("differences").toString()).contains("shut off; web01" + SAME_DISK);
        review.answer("accept");

        run.endsAt("End_EnvironmentIsBackWithOpenIssues");
        assertThat(run.openChanges()).containsExactly("ovs-e1 ovs-guest");
    }

    @Test
    void aCopyThatWasShutDownWithTheEnvironmentDoesNotHideTheOriginal() {
        stopNode();
        startElsewhere(WEB.anew("web01"));
        start("open-vstorage-shutdown").approve().endsAt("End_EnvironmentIsOff");
        hosts.switchOnByHand("ovs-e1");

        start(RESTART).approve().failsAt(START, "ovs-e1", "ovs-m2");

        assertThat(hosts.changes("vm-start")).containsExactly("db01");
    }

    @Test
    void aGuestIsNotStartedUnderTheOverlayOfAnother() {
        stopNode();
        String spare = startElsewhere(WEB.anew("web-spare").withDisk("/var/lib/libvirt/images/web-spare.qcow2"));
        hosts.setBackingFile(spare, WEB.disk());

        StoryRun run = start(RESTART);

        run.findings().assertHas(CopyCode.HAS_COPY, "web01", "web-spare" + SAME_DISK);
        run.approve().failsAt(START, "ovs-e1");
        assertThat(hosts.changes("vm-start")).isEmpty();
    }

    @Test
    void aRestartOnlyWarnsOfTheNamesakeOfAnAutostartGuest() {
        hosts.enableAutostart("web01");
        stopNode();
        startElsewhere(WEB.anew("web01").withDisk("/mnt/vpool1/other.raw"));

        StoryRun run = start(RESTART);

        run.findings().assertHas(RestartCode.AUTOSTART_RUNS_ELSEWHERE, "web01", "ovs-m2");
        run.approve().until("the boot", () -> hosts.isUp("ovs-e1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"retry", "skip", "power-on"})
    void aNodeWhoseBootWouldStartASecondCopyWaitsForPeople(String answer) {
        hosts.enableAutostart("web01");
        stopNode();
        hosts.cutPower("ovs-e2");
        String copy = startElsewhere(WEB.anew("rescue01"));
        StoryRun run = start(RESTART).approve();

        StoryRun.Question held = run.failsAt("Task_LookForNodes", "ovs-e1");

        assertThat(held.shows("failure").toString()).contains("rescue01" + SAME_DISK);
        assertThat(hosts.off()).containsExactly("ovs-e1");
        if (answer.equals("retry")) {
            hosts.stopWorkload(copy);
        }
        held.answer(answer);
        if (answer.equals("power-on")) {
            run.asks("Task_ConfirmPowerOn").refuses("operator", "confirm").answerAs("approver", "refuse");
            run.failsAt("Task_LookForNodes", "ovs-e1").answer(answer);
            assertThat(hosts.off()).containsExactly("ovs-e1");
            run.asks("Task_ConfirmPowerOn").answerAs("approver", "confirm");
        }
        run.endsAt(BACK);
        assertThat(hosts.isUp("ovs-e1")).isEqualTo(!answer.equals("skip"));
    }

    @Test
    void anAutostartGuestThatHadMovedBeforeTheStopHoldsItsOldNodeToo() {
        hosts.enableAutostart("web01");
        hosts.stopWorkload("web01");
        startElsewhere(WEB);
        StoryRun reboot = start("open-vstorage-reboot-node", NODE);
        reboot.asks("Task_ApprovePlan").refuses("operator", "approve", "web01").answer("reject");
        reboot.until("its end", () -> !reboot.isLocked());
        stopNode();

        start(RESTART).approve().failsAt("Task_LookForNodes", "ovs-e1");
    }

    @Test
    void aRebootWarnsOfANamesakeAndHoldsTheGuest() {
        startElsewhere(WEB.anew("web01").withDisk("/mnt/vpool1/other.raw"));

        StoryRun run = start("open-vstorage-reboot-node", NODE);
        run.findings().assertHas(CopyCode.HAS_COPY, "web01", "web01 runs on ovs-m2 with the same name");

        run.approve().failsAt(START, "ovs-e1");
        assertThat(hosts.changes("vm-start")).isEmpty();
    }

    @Test
    void theEndNamesAGuestThatOthersHadStartedTwiceBeforeTheRun() {
        stopNode();
        startElsewhere(WEB.anew("rescue01"));
        hosts.switchOnByHand("ovs-e1");
        hosts.startWorkload("web01");

        start(RESTART).approve().endsWithWarningAt(BACK, "web01 runs twice", "ovs-e1", "rescue01", "ovs-m2");
    }

    @Test
    void aStopNamesTheDisksThatWentOffWithItsNode() {
        String rows = stopNode()
                .column("select body from memo where name = 'final check' and root_id = ?")
                .toString();

        assertThat(rows).contains("in vpool1, the volume web01.raw of web01 is ");
    }
}
