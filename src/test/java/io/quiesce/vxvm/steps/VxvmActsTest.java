package io.quiesce.vxvm.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.vxvm.ClusterMount;
import io.quiesce.vxvm.GroupMove;
import org.junit.jupiter.api.Test;

class VxvmActsTest {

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

        assertThat(VxvmActs.undoing(record))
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
        assertThat(VxvmActs.undoing(LeaveRecord.EMPTY)).isEmpty();
    }
}
