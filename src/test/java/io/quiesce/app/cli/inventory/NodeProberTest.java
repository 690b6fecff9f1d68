package io.quiesce.app.cli.inventory;

import static io.quiesce.app.cli.inventory.NodeHealth.Status.FAILED;
import static io.quiesce.app.cli.inventory.NodeHealth.Status.OK;
import static io.quiesce.app.cli.inventory.NodeHealth.Status.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.app.cli.inventory.NodeHealth.Probe;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Stack;
import io.quiesce.remote.power.Power;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeProberTest {

    private static final String ALL_TOOLS = "@missing 0\n@ps 0\n@room 0\n@end 0\n";
    private static final CommandResult ROOT = printed("0");

    private Node node;

    /** Answers by the kind of question, and refuses anything that changes something. */
    private record Host(CommandResult id, String tools, CommandResult power) implements CommandRunner {

        @Override
        public CommandResult run(Target target, Command command) {
            assertThat(command.kind().isChange() || Power.isChange(command)).isFalse();
            if (command.kind() == Command.Kind.POWER) {
                return power;
            }
            return command.line().equals("id -u") ? id : printed(tools);
        }

        @Override
        public void forget(Target target, String id) {
            throw new AssertionError("nothing is stored on the node");
        }

        @Override
        public CommandResult stop(Target target, String idPrefix) {
            throw new AssertionError("nothing runs on the node");
        }
    }

    @BeforeEach
    void readNode(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("inventory.yml"), """
                quiesce:
                  clusters:
                    - name: c
                      stack: hosts
                      nodes:
                        - { name: n, address: 127.0.0.1, sudo: true,
                            power: { ipmi: { address: 127.0.0.1, user: a, password-env: BMC } } }
                """);
        node = InventoryCommand.require(file).clusters().get(0).nodes().get(0);
    }

    @Test
    void aSoundNodePassesEverything() {
        assertThat(probe(new Host(ROOT, ALL_TOOLS, printed("on"))).probes()).containsOnly(Probe.OK);
    }

    @Test
    void namesMissingPrograms() {
        NodeHealth health = probe(new Host(ROOT, ALL_TOOLS.replace("@ps", "|setsid\n@ps"), printed("on")));

        assertThat(health.tools().status()).isEqualTo(FAILED);
        assertThat(health.tools().problem()).contains("setsid");
    }

    @Test
    void aSudoThatWorksButGivesNoRootIsNotAMatterOfPasswords() {
        Probe sudo = probe(new Host(printed("1000"), ALL_TOOLS, printed("on"))).sudo();

        assertThat(sudo.status()).isEqualTo(FAILED);
        assertThat(sudo.remedy()).contains("root").doesNotContain("password");
    }

    @Test
    void aBmcMustAnswerAndMustNotContradictItsNode() {
        assertThat(probe(new Host(ROOT, ALL_TOOLS, printed("off"))).bmc().remedy())
                .contains("another machine");
        assertThat(probe(new Host(ROOT, ALL_TOOLS, new NotStarted(Reason.UNREACHABLE, "no route")))
                        .bmc())
                .extracting(Probe::status, Probe::problem)
                .containsExactly(FAILED, "no route");
    }

    @Test
    void theBmcOfANodeThatIsOffIsStillTried() {
        NodeHealth health = probe(new Host(new NotStarted(Reason.UNREACHABLE, "no route"), "", printed("off")));

        assertThat(health.probes()).extracting(Probe::status).containsExactly(FAILED, UNKNOWN, UNKNOWN, OK);
    }

    private NodeHealth probe(Host host) {
        return new NodeProber(host, host, (management, like, command) -> host.id())
                .probe(new Target("c", "n"), node, Stack.called("hosts"));
    }

    private static CommandResult printed(String text) {
        return new Exited(0, Output.of(text), Output.EMPTY);
    }
}
