package io.quiesce.steps.finalcheck;

import static io.quiesce.core.facts.CheckStatus.CRITICAL;
import static io.quiesce.core.facts.CheckStatus.UNKNOWN;
import static io.quiesce.core.facts.CheckStatus.WARNING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Output;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.Remedy;
import io.quiesce.remote.power.PowerState;
import io.quiesce.steps.support.Sighting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HostResultsTest {

    private static final NotStarted NO_ROUTE = new NotStarted(Reason.UNREACHABLE, "no route");
    private static final Sighting ANSWERS = new Sighting(new Exited(0, Output.EMPTY, Output.EMPTY), Optional.empty());
    private static final Sighting SILENT = new Sighting(NO_ROUTE, Optional.empty());
    private static final Sighting OFF = new Sighting(NO_ROUTE, Optional.of(new PowerState.Off()));
    private static final Sighting HANGS = new Sighting(NO_ROUTE, Optional.of(new PowerState.On()));
    private static final Remedy RESTART = new Remedy("restart", null);

    /** The hosts a and b serve the data, and the client answers. */
    private static HostResults hosts(Sighting a, Sighting b, String... shutDown) {
        return new HostResults(
                "c",
                Map.of("a", a, "b", b, "client", ANSWERS),
                Set.of(shutDown),
                List.of("a", "b"),
                "restart",
                "start-host");
    }

    @Test
    void offersToStartTheOneHostThatIsOff() {
        assertThat(hosts(OFF, ANSWERS).all())
                .extracting(CheckResult::status, CheckResult::remedy)
                .containsExactly(tuple(WARNING, new Remedy("start-host", "a")));
    }

    @Test
    void aClientThatStaysOnDoesNotHideThatNoDataIsServed() {
        assertThat(hosts(OFF, SILENT, "b").all())
                .extracting(CheckResult::status, CheckResult::remedy)
                .containsExactly(tuple(CRITICAL, RESTART));
    }

    @Test
    void silenceAloneIsUnknown() {
        assertThat(hosts(OFF, SILENT).all()).extracting(CheckResult::status).containsExactly(WARNING, UNKNOWN);
        assertThat(hosts(OFF, SILENT).presence("b")).isEqualTo(NodePresence.UNKNOWN);
    }

    @Test
    void aBmcThatSaysOnOutranksAnEarlierShutdown() {
        HostResults hosts = hosts(HANGS, ANSWERS, "a");

        assertThat(hosts.off()).isEmpty();
        assertThat(hosts.all())
                .extracting(CheckResult::status, CheckResult::remedy)
                .containsExactly(tuple(WARNING, null));
    }
}
