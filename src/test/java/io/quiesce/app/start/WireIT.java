package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.remote.power.Power;
import io.quiesce.remote.power.SwitchResult;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;

/** Tests the bean {@code wire}, the runner that sends all commands, as the application assembles it. */
@InEngine
@Tag(Part.STORIES)
class WireIT {

    private static final Target NODE = new Target("test-ovs", "n1");

    @Autowired
    @Qualifier("wire")
    CommandRunner wire;

    @Test
    void asksThePowerControlOfTheInventory() {
        assertThat(new Power(wire).switchOn(NODE))
                .isInstanceOfSatisfying(
                        SwitchResult.SwitchRefused.class,
                        it -> assertThat(it.why()).contains("n1 has no usable BMC"));
    }

    @Test
    void sendsEverythingElseToTheNodesShell() {
        assertThat(wire.run(NODE, Command.readOnly("a", "true", Duration.ofSeconds(5))))
                .isInstanceOf(NotStarted.class);
    }
}
