package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.AttributeTable;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.cluster.NodeState;
import io.quiesce.stacks.vxvm.vcs.SystemSummary;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.RecoveryTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Outputs and states of real sites. The attribute table follows Checkmk's tests, the task a test for Veritas Access 7.4,
 * and the disk group an administrator's notes, all with other names. The other two files are constructed.
 */
class SiteOutputsTest {

    private final Cvm cvm = Cvm.ofFour();

    private static List<String> output(String name) throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/vxvm", name + ".txt"));
    }

    @Test
    void aHashSeparatesGroups() throws IOException {
        assertThat(AttributeTable.read("hagrp -display", output("hash-between-groups"))
                        .isOn("ledger", "TFrozen"))
                .isTrue();
    }

    @Test
    void aTaskMayHaveNoParent() throws IOException {
        assertThat(RecoveryTask.readAll(output("task-without-parent")))
                .containsExactly(new RecoveryTask("171", "SNAPSYNC", false, 25.0, "SNAPSYNC ledgervol datadg"));
    }

    @Test
    void aNodeThatIsOutMayPrintItsId() throws IOException {
        assertThat(NodeState.read(output("out-with-a-field")).state()).isEqualTo(MembershipState.OUT);
    }

    @Test
    void theSummaryNamesFrozenSystems() throws IOException {
        assertThat(SystemSummary.read(output("frozen-system")).frozen()).containsExactly("east2");
    }

    @Test
    void noGroupIsSwitchedToAFrozenSystem() {
        cvm.frozenSystems.add("vx1.lab");

        assertThat(LeaveFindings.find(cvm.cluster(), cvm.survey(), cvm.plan()))
                .contains(
                        informs("vx1.lab", VcsCode.OTHER_SYSTEM_FROZEN),
                        informs("app_sg", VcsCode.SWITCHED_TO, "vx3.lab"));
    }

    @Test
    void aFrozenSystemMayLeaveButNeitherRebootNorJoin() {
        cvm.frozenSystems.add("vx2.lab");

        assertThat(LeaveFindings.find(cvm.cluster(), cvm.survey(), cvm.plan()))
                .contains(needsConsent("vx2", VcsCode.SYSTEM_FROZEN));
        assertThat(RebootFindings.find(cvm.cluster(), cvm.survey(), cvm.plan(), false))
                .contains(blocks("vx2", VcsCode.SYSTEM_FROZEN));
        assertThat(JoinFindings.find(cvm.cluster(), "vx2", cvm.left("vx2").all(), true))
                .contains(blocks("vx2", VcsCode.SYSTEM_FROZEN));
    }

    @Test
    void aDisabledDiskGroupIsPrivateOnlyIfTheOtherNodesConfirmIt() throws IOException {
        DiskGroup backup = DiskGroup.readAll(output("disabled-private-group")).get(0);
        cvm.node("vx2").groups = List.of(new DiskGroup("dg1", true, true), backup);
        assertThat(disabledSharedGroups()).isEmpty();

        cvm.node("vx4").groups = List.of(new DiskGroup("backupdg", true, true));
        assertThat(disabledSharedGroups()).containsExactly("backupdg");

        cvm.silent.addAll(List.of("vx1", "vx3", "vx4"));
        assertThat(disabledSharedGroups()).containsExactly("backupdg");
    }

    private List<String> disabledSharedGroups() {
        Map<String, Member> all = Member.answeredAmong(cvm.all());
        return DiskGroup.disabledSharedNames(
                all.get("vx2").withDiskGroupsResolved(all.values()).groups());
    }
}
