package io.quiesce.stacks.openvstorage.node;

import static io.quiesce.stacks.openvstorage.ScriptedRunner.answering;
import static io.quiesce.stacks.openvstorage.ScriptedRunner.exited;
import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.whyNotRead;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.stacks.openvstorage.ScriptedRunner;
import io.quiesce.stacks.openvstorage.node.ForcedBoot.BootOutcome;
import org.junit.jupiter.api.Test;

class ForcedBootTest {

    private static final CommandResult DOWN =
            exited(69, "", "Error: unable to perform an operation on node 'rabbit@m1'.\n");
    private static final CommandResult WAITS =
            exited(64, "", "Error: this command requires the 'rabbit' app to be running on the target node.\n");
    private static final CommandResult RUNS =
            exited(0, "[{nodes,[{disc,[rabbit@m1]}]},{running_nodes,[rabbit@m1]},{partitions,[]}]\n", "");
    private static final CommandResult OK = exited(0, "", "");
    private static final CommandResult INACTIVE = exited(0, "@status 3\n|inactive\n@end 0\n", "");
    private static final CommandResult ACTIVE = exited(0, "@status 0\n|active\n@end 0\n", "");

    private static Reading<BootOutcome> force(ScriptedRunner runner) {
        return new ForcedBoot(runner).force(at("m1"));
    }

    @Test
    void marksTheNextBootAndStartsTheBroker() {
        ScriptedRunner runner = answering(DOWN, OK, INACTIVE, OK, ACTIVE);

        assertThat(force(runner))
                .isEqualTo(read(new BootOutcome.BootForced(read(new RepairOutcome.ServiceRuns("active")))));
        assertThat(runner.sent.get(1).line()).isEqualTo("timeout -s KILL 60 rabbitmqctl force_boot\n");
        assertThat(runner.sent)
                .extracting(Command::kind)
                .containsExactly(
                        Command.Kind.READ, Command.Kind.ACT, Command.Kind.READ, Command.Kind.ACT, Command.Kind.READ);
    }

    @Test
    void stopsAWaitingBrokerBeforeForcingItsBoot() {
        ScriptedRunner runner = answering(WAITS, OK, INACTIVE, OK, ACTIVE);

        force(runner);

        assertThat(runner.sent.get(1).line())
                .isEqualTo(
                        "timeout -s KILL 90 service rabbitmq-server stop\ntimeout -s KILL 60 rabbitmqctl force_boot\n");
    }

    @Test
    void leavesABrokerThatRunsAlone() {
        ScriptedRunner runner = answering(RUNS);

        assertThat(force(runner)).isEqualTo(read(new BootOutcome.BrokerRanAlready()));
        assertThat(runner.sent).hasSize(1);
    }

    @Test
    void startsNothingWhereForceBootIsNotKnown() {
        ScriptedRunner runner = answering(DOWN, exited(1, "", "Error: could not recognise command\nUsage:\n…\n"));

        assertThat(force(runner))
                .isEqualTo(read(new BootOutcome.BootRefused(
                        "this RabbitMQ does not support force_boot, which needs 3.4 or later")));
        assertThat(runner.sent).hasSize(2);
    }

    @Test
    void saysWhyRabbitMqRefused() {
        assertThat(force(answering(
                        DOWN,
                        exited(64, "Forcing boot …\n", "\nError: this command requires the app to be stopped\n"))))
                .isEqualTo(read(new BootOutcome.BootRefused(
                        "rabbitmqctl force_boot: Error: this command requires the app to be stopped")));
        assertThat(force(answering(DOWN, exited(137, "", ""))))
                .isEqualTo(read(new BootOutcome.BootRefused("rabbitmqctl force_boot: exit code 137")));
    }

    @Test
    void doesNothingWithoutALook() {
        ScriptedRunner runner = answering(new ConnectionLost("reset", Output.EMPTY, Output.EMPTY));

        assertThat(whyNotRead(force(runner))).contains("nothing was forced", "reset");
        assertThat(runner.sent).hasSize(1);
    }

    @Test
    void doesNotStartWhatMayNotBeForced() {
        ScriptedRunner runner = answering(DOWN, new ConnectionLost("reset", Output.EMPTY, Output.EMPTY));

        assertThat(whyNotRead(force(runner))).contains("not known", "reset");
        assertThat(runner.sent).hasSize(2);
    }

    @Test
    void forcesNothingWhereItMayNotAsk() {
        assertThat(force(answering(exited(1, "", "Only root or rabbitmq should run rabbitmqctl\n"))))
                .isEqualTo(read(new BootOutcome.BootRefused("Only root or rabbitmq should run rabbitmqctl")));
    }
}
