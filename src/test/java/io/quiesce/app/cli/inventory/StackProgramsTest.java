package io.quiesce.app.cli.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.app.cli.inventory.NodeHealth.Probe;
import io.quiesce.app.cli.inventory.NodeHealth.Status;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Stack;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.vxvm.Vxvm;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StackProgramsTest {

    private static final Target NODE = new Target("c", "n");

    @TempDir
    Path root;

    @Test
    void aVeritasNodeFailsUntilItHasLsof() {
        SimulatedHost host = new SimulatedHost(root);
        List.of("losetup", "vxclustadm", "vxdctl", "vxdg", "vxprint", "vxtask")
                .forEach(name -> host.program(name, ":"));
        StackPrograms programs = StackPrograms.of(Vxvm.STACK, Set.of(Vxvm.MEMBER));

        assertThat(programs.check(NODE, host))
                .extracting(Probe::status, Probe::remedy)
                .containsExactly(Status.FAILED, "Install lsof.");
        assertThat(programs.check(NODE, host.program("lsof", ":"))).isEqualTo(Probe.OK);
    }

    @Test
    void onlyAStorageRouterNeedsPython() {
        assertThat(StackPrograms.of(OpenVStorage.STACK, Set.of(OpenVStorage.EXTRA))
                        .names())
                .contains("python2.7");
        assertThat(StackPrograms.of(OpenVStorage.STACK, Set.of(OpenVStorage.BACKEND))
                        .names())
                .containsExactly("timeout", "mountpoint");
    }

    @ParameterizedTest
    @CsvSource({"ceph, WARNING, Install python3.", "patroni, WARNING, Install python3.", "hosts, OK, ''"})
    void aStackFromScriptsNeedsTheirInterpreter(String stack, Status status, String remedy) {
        Probe probe = StackPrograms.of(Stack.called(stack), Set.of()).check(NODE, new SimulatedHost(root));

        assertThat(probe).extracting(Probe::status, Probe::remedy).containsExactly(status, remedy);
    }
}
