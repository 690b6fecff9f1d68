package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.HOSTS;
import static io.quiesce.scenario.engines.Upgrade.VX;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The open changes and waiting runs of release 1.2.0. */
@Tag(Part.UPGRADE)
class OpenChangesOfFormat5IT extends ChangesLeftOpen {

    OpenChangesOfFormat5IT() {
        super(LeftBehind.FORMAT_5_OPEN);
    }

    @Test
    void aWaitingRestartAsksAgainOnlyBecauseItsRunbookIsNew() {
        Run restart = upgrade.earlierRun(HOSTS, "hosts-restart");
        restart.awaitTask("Task_ApprovePlan");
        assertThat(new Desk(upgrade.port(), "auditor")
                        .get("/runs/" + restart.id() + "/plan.json")
                        .body()
                        .path("changes"))
                .singleElement()
                .asString()
                .contains("new version");

        restart.approve();

        assertUndoesTheShutdown(restart);
    }

    @Test
    void aVcsNodeRejoinsAndTakesBackTheGroupThatWasSwitched() {
        assertThat(stillInEffect(upgrade.earlierRun(VX + "/vx-3")).toString()).contains("oradb", "vx-3");
        int startsBefore = upgrade.hosts(VX).effects("group online").size();

        Run rejoin = bringBack("vxvm-rejoin", VX, "vx-3");

        assertThat(rejoin.end()).isEqualTo("End_NodeIsBack");
        assertThat(upgrade.hosts(VX).objectsOf("group online").stream().skip(startsBefore))
                .containsOnlyOnce("ora_mnt", "web_mnt", "oradb");
        assertThat(stillInEffect(rejoin)).isEmpty();
    }
}
