package io.quiesce.story.finalcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.FinalCheck.Verdict;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Part.STORIES)
class OpenVStorageFinalCheckIT extends Story<ScriptedOpenVStorage> {

    private static final String RESTART = "open-vstorage-restart";
    private static final String BACK = "End_EnvironmentIsBack";
    private static final Map<String, Object> OVS_E1 = Map.of("node", "ovs-e1");

    OpenVStorageFinalCheckIT() {
        super(ScriptedOpenVStorage::new);
    }

    private StoryRun stop(String node) {
        return start("open-vstorage-stop-server", Map.of("node", node))
                .approve()
                .endsWithoutLossAt("End_ServerIsOff");
    }

    private void shutDown() {
        start("open-vstorage-shutdown").approve().endsAt("End_EnvironmentIsOff");
    }

    @Test
    void aStopAStartAndARebootDoNotWarn() {
        assertThat(stop("ovs-e1").compared(Verdict.intended)).contains("virtual machine web01 ovs-e1");
        start(RESTART).approve().endsWithoutLossAt(BACK);
        start("open-vstorage-reboot-node", OVS_E1).approve().endsWithoutLossAt("End_NodeIsBack");
    }

    @Test
    void aDegradedEnvironmentThatComesBackAsItWasDoesNotWarn() {
        hosts.services.breakDown("ovs-m2", "nginx");
        hosts.stopWorkload("web01");
        shutDown();

        start(RESTART).approve().endsWithoutLossAt(BACK);
    }

    @Test
    void nodesThatTheFirstRestartLeavesOffAreNoLossAndTheSecondStartsTheirGuests() {
        List<String> nodes = List.of(hosts.homeOf("web01"), hosts.homeOf("db01"));
        nodes.forEach(node -> hosts.setHasVolume(node, false));
        nodes.forEach(this::stop);
        shutDown();
        start(RESTART).approve().endsWithoutLossAt(BACK);
        nodes.forEach(hosts::switchOnByHand);

        start(RESTART).approve().endsWithoutLossAt(BACK);

        assertThat(List.of("web01", "db01")).allMatch(hosts::runs);
    }

    @Test
    void aGuestThatDiesOnAnotherNodeDuringARebootIsALoss() {
        StoryRun run = start("open-vstorage-reboot-node", OVS_E1).approve();
        run.until("the reboot", () -> hosts.off().contains("ovs-e1"));
        hosts.stopWorkload("db01");

        run.endsWithWarningAt("End_NodeIsBack", "db01");
    }

    @Test
    void theWayBackOnlyNotesAGuestThatItsOwnerHasStoppedMeanwhile() {
        stop("ovs-e1");
        hosts.stopWorkload("db01");

        StoryRun run = start(RESTART);
        assertThat(run.asks("Task_ApprovePlan")
                        .shows("planView")
                        .path("findings")
                        .findValuesAsText("text"))
                .anyMatch(text -> text.contains("not by Quiesce") && text.contains("db01"));
        run.approve().endsWithoutLossAt(BACK);

        assertThat(run.compared(Verdict.noted)).anyMatch(row -> row.contains("db01"));
    }

    @Test
    void aGuestThatStopsAfterThePlanOfTheWayBackIsALoss() {
        stop("ovs-e1");
        StoryRun run = start(RESTART).approve();
        run.until("the start of the guest", () -> hosts.runs("web01"));

        hosts.stopWorkload("db01");

        run.endsWithWarningAt(BACK, "db01");
    }

    @Test
    void anOldBaselineExpiresOnceNothingOfItsRunIsInEffect() {
        stop("ovs-e1");
        time.pass(Duration.ofDays(3));
        StoryRun late = start(RESTART).approve();
        late.until("the start of the guest", () -> hosts.runs("web01"));
        hosts.stopWorkload("db01");
        late.endsWithWarningAt(BACK, "db01");

        StoryRun again = start(RESTART).approve().endsWithoutLossAt(BACK);

        assertThat(again.notes()).anyMatch(note -> note.contains("no record of the cluster before its outage"));
    }
}
