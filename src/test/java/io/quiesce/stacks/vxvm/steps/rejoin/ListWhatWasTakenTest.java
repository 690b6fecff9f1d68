package io.quiesce.stacks.vxvm.steps.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.steps.rejoin.ListWhatWasTaken.TakenThing;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ListWhatWasTakenTest {

    @Test
    void saysOfEachThingWhatBecameOfIt() {
        LeaveRecord record = LeaveRecord.EMPTY
                .withNode("vx-3")
                .withGroup(new GroupMove("oradb", "vx-1", false))
                .withGroup(new GroupMove("ora_mnt", "", true))
                .withApplication("collector")
                .withPrimary("/weblogs")
                .withMount(new ClusterMount("datadg/datavol", "/data", "", false, "", "", ""));

        assertThat(ListWhatWasTaken.rows(record, Map.of()))
                .containsExactly(
                        new TakenThing("service group oradb", "switched to vx-1"),
                        new TakenThing("service group ora_mnt", "taken offline here"),
                        new TakenThing("application collector", "stopped"),
                        new TakenThing("CFS primary of /weblogs", "moved away"),
                        new TakenThing("/data", "unmounted"));
    }

    @Test
    void isEmptyWhereNothingWasTaken() {
        assertThat(ListWhatWasTaken.rows(LeaveRecord.EMPTY.withNode("vx-3"), Map.of()))
                .isEmpty();
    }

    @Test
    void showsWhatIsTrueOfAGroupNow() {
        LeaveRecord record = LeaveRecord.EMPTY.withGroup(new GroupMove("oradb", "vx-1", true));

        assertThat(ListWhatWasTaken.rows(record, Map.of("oradb", "half stopped")))
                .containsExactly(new TakenThing("service group oradb", "half stopped"));
    }
}
