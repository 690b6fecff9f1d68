package io.quiesce.stacks.openvstorage.steps.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.node.Broker;
import io.quiesce.stacks.openvstorage.node.BrokerStart.BrokerAction;
import io.quiesce.stacks.openvstorage.node.RabbitState;
import io.quiesce.stacks.openvstorage.node.RabbitState.Answering;
import io.quiesce.stacks.openvstorage.node.RabbitState.Down;
import io.quiesce.stacks.openvstorage.node.Repair;
import io.quiesce.stacks.openvstorage.node.Repair.Verb;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RabbitViewTest {

    private static final Instant AT = Instant.parse("2026-03-14T03:20:00Z");
    private static final BrokerAction ASK =
            new BrokerAction.AskAboutBrokers("The broker of m3 was started 2 times and is still not running.");

    private static RestartPlan plan(String shutdown) {
        return new RestartPlan(
                "ovs", shutdown, List.of(), List.of("m3", "m1"), List.of(), List.of(), List.of(), List.of());
    }

    private static Broker broker(String node, RabbitState state) {
        return new Broker(new Target("ovs", node), new Reading.Read<>(state), Optional.empty());
    }

    private static Broker runs(String node) {
        return broker(
                node,
                new Answering(Set.of("rabbit@m1", "rabbit@m3"), Set.of("rabbit@m1"), Set.of(), Map.of(), List.of()));
    }

    private static Repair start(String node) {
        return new Repair(new Target("ovs", node), Verb.START, "rabbitmq-server");
    }

    @Test
    void saysMasterByMasterWhatTheBrokerSaidAndWhatWasTried() {
        RabbitView view = RabbitView.of(
                plan("run-1"),
                List.of(broker("m3", new Down("nodedown")), runs("m1")),
                List.of(start("m3"), start("m3")),
                ASK,
                AT);

        assertThat(view.headline()).isEqualTo("RabbitMQ runs on 1 of 2 masters");
        assertThat(view.at()).isEqualTo("2026-03-14 03:20:00 UTC");
        assertThat(view.why()).isEqualTo("The broker of m3 was started 2 times and is still not running.");
        assertThat(view.rows())
                .containsExactly(
                        new RabbitView.BrokerRow("1", "m3", "down: nodedown", "twice"),
                        new RabbitView.BrokerRow("2", "m1", "runs, and sees 1 of 2 members running", "no"));
    }

    @Test
    void saysWhoWentDownLastByTheRecord() {
        assertThat(RabbitView.of(plan("run-1"), List.of(runs("m1")), List.of(), new BrokerAction.AllRun(), AT)
                        .order())
                .isEqualTo("According to the shutdown record, m3 went down last, so its broker can boot alone.");
    }

    @Test
    void claimsNothingAboutTheLastOneWithoutARecord() {
        assertThat(RabbitView.of(plan(""), List.of(runs("m1")), List.of(), new BrokerAction.AllRun(), AT)
                        .order())
                .isEqualTo("There is no record of which master went down last, so the inventory order is used.");
    }

    @Test
    void saysWhereAForcedBootWouldGo() {
        RabbitView view = RabbitView.of(
                plan("run-1"),
                List.of(broker("m3", new Down("nodedown")), broker("m1", new Down("nodedown"))),
                List.of(),
                ASK,
                AT);

        assertThat(view.force())
                .isEqualTo("This would force m3, the first master in start order whose broker is down.");
        assertThat(view.what())
                .containsExactly(new RabbitView.ForcedBootRow("RabbitMQ boots without waiting for the others", "m3"));
    }

    @Test
    void saysWhyNoBootCanBeForced() {
        RabbitView view = RabbitView.of(
                plan("run-1"), List.of(broker("m3", new Down("nodedown")), runs("m1")), List.of(), ASK, AT);

        assertThat(view.force()).isEqualTo("Not possible while a broker is running: the others must join it.");
        assertThat(view.what()).isEmpty();
    }

    @Test
    void keepsWhatAFormShowsWithinBounds() {
        RabbitView view =
                RabbitView.of(plan(""), List.of(broker("m3", new Down("x".repeat(5000)))), List.of(), ASK, AT);

        assertThat(view.rows())
                .singleElement()
                .satisfies(row -> assertThat(row.state()).hasSize(400).endsWith("…"));
    }
}
