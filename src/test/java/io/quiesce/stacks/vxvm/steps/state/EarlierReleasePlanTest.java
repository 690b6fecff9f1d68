package io.quiesce.stacks.vxvm.steps.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Release 1.3.0 wrote this plan of a reboot, and computed the expected values. Its ora_sg has programs and mounts. */
class EarlierReleasePlanTest {

    private LeavePreflightResult stored;

    @BeforeEach
    void readPlan() throws IOException {
        String json = Files.readString(Path.of("src/test/resources/vxvm/reboot-plan-1.3.0.json"));
        stored = Json.read("a plan", json, LeavePreflightResult.class);
    }

    @Test
    void itsMovesReadAsBefore() {
        assertThat(stored.plan().moves())
                .containsExactly(
                        new GroupMove("app_sg", "vx1.lab", false, "", List.of("mnt_sg"), List.of()),
                        new GroupMove("web_sg", "vx3.lab", false, "vx3.lab", List.of("ora_sg"), List.of()),
                        new GroupMove("ora_sg", "vx1.lab", false, "", List.of(), List.of("/ora")),
                        new GroupMove("mnt_sg", "vx1.lab", true, "", List.of(), List.of("/data")),
                        new GroupMove("lock_sg", "", true));
        assertThat(stored.earlier().groups()).isEqualTo(stored.plan().moves());
    }

    @Test
    void keepsItsHashes() {
        assertThat(stored.plan().hash()).isEqualTo("f45a68502116449b32e15374680ebb0c820395194fb0f72964760036c36c1dd5");
        assertThat(stored.hash()).isEqualTo("86602eb943e2102ee22b2c577d74eb4978a52dc85aa69d74c9d4b228f7f3fdde");
    }

    @Test
    void keepsItsCommandsAndStartsAParentOnceItsChildHasMoved() {
        assertThat(stored.plan().actions())
                .filteredOn(action -> action.command() != null)
                .map(PlannedAction::command)
                .containsExactly(
                        "hagrp -offline app_sg -sys vx2.lab",
                        "hagrp -offline web_sg -sys vx3.lab",
                        "hagrp -switch ora_sg -to vx1.lab",
                        "hagrp -online web_sg -sys vx3.lab",
                        "hagrp -switch mnt_sg -to vx1.lab",
                        "hagrp -online app_sg -sys vx1.lab",
                        "hagrp -offline lock_sg -sys vx2.lab",
                        "umount /hand",
                        "hagrp -offline cvm -sys vx2.lab");
    }

    @Test
    void aNewPlanWithoutProgramsOnMountsHasTheSameHashAsThen() {
        assertThat(Cvm.ofFour().plan().hash())
                .isEqualTo("1f467e4ed684befc243c4e883bde77da26bd14725a3ded64290e2e4c4bd83060");
    }
}
