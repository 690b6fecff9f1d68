package io.quiesce.scenario.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node vf-2 leaves with groups that use the agent Mount, have prerequisites, or start slowly. The lab is the judge. */
@Tag(Part.LAB)
class GroupMovesIT extends LayoutScenarioIT {

    @Override
    public String cluster() {
        return "vx-lab-failover";
    }

    @ParameterizedTest
    @CsvSource({"bind-mount, orders", "local-mount, ledger"})
    void theAgentMountCutsOffNoBackup(String name, String group) throws IOException {
        layout.apply(name);
        hosts.fault("vf-2", "process-holder", Map.of("target", "/" + group, "command", "tar", "user", "backup"));
        Run leave = start(LEAVE, Run.with(variablesFor("vf-2"), "drainLimit", "PT2S"));
        leave.approve();

        awaitUntil(() -> !samples(leave, "volumes").isEmpty());
        assertThat(layout.inService()).contains("vf-2 tar", "vf-2 " + group + "d", "vf-2 /" + group);
        hosts.fix("vf-2", "process-holder");

        assertEndsGreen(leave, LEFT);
        assertThat(layout.inService()).contains("vf-1 " + group + "d", "vf-1 /" + group);
    }

    @Test
    void aGroupPassesOverATargetThatIsAtItsLimit() throws IOException {
        layout.apply("full-target");

        Run leave = leaving("vf-2");

        awaitUntil(() -> sent("hagrp -online ledger") > 0);
        assertThat(sent("hagrp -online ledger -sys vf-3")).isZero();
        assertEndsGreen(leave, LEFT);
        assertThat(layout.inService()).contains("vf-1 ledgerd", "vf-3 payrolld");
    }

    @Test
    void aGroupKeepsRunningWhileAnUnrelatedOneStartsSlowly() throws IOException, InterruptedException {
        layout.apply("unrelated-groups");

        Run leave = leaving("vf-2");

        awaitUntil(() -> history().contains("vf-1 mounted /ledger"));
        assertThat(layout.inService()).contains("vf-2 payrolld").doesNotContain("vf-1 ledgerd");
        layout.letPass(Duration.ofHours(2));
        assertEndsGreen(leave, LEFT);
        assertThat(layout.inService()).contains("vf-1 ledgerd", "vf-1 payrolld");
    }
}
