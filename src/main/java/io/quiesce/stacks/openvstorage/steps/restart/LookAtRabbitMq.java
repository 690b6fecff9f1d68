package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.ListedObject;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.VariableRole;
import io.quiesce.stacks.openvstorage.node.Broker;
import io.quiesce.stacks.openvstorage.node.BrokerStart;
import io.quiesce.stacks.openvstorage.node.BrokerStart.BrokerAction;
import io.quiesce.stacks.openvstorage.node.Repair;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.health.LookAtServices;
import io.quiesce.stacks.openvstorage.steps.state.RabbitRecord;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

@Described(
        name = "Check RabbitMQ",
        text = "Checks the broker on every master of the approved plan, and decides which to start now and which to"
                + " wait for.",
        sets = {
            @Described.Sets(name = "rabbitRuns", text = "true if the broker of every master runs"),
            @Described.Sets(
                    name = "rabbitStartable",
                    roles = VariableRole.REQUESTS_ROUND,
                    text = "true if a broker needs to be started"),
            @Described.Sets(
                    name = "worthWaiting",
                    roles = VariableRole.REQUESTS_ROUND,
                    text = "true if a broker may still be starting"),
            @Described.Sets(name = "nextLook", text = "how long to wait until the next poll, as a duration"),
            @Described.Sets(
                    name = "rabbit",
                    rows = "what",
                    text = "the brokers and what may be forced, for the form of Decide about RabbitMQ")
        },
        doneWhen = "rabbitRuns")
@Component
record LookAtRabbitMq(RabbitSettings settings) implements Step {

    @Override
    public Outcome run(Run run) {
        RestartPlan plan = run.approvedPlan(RestartPreflightResult.class).plan();
        run.memory().change(RabbitRecord.MEMO, record -> record.begunAt(run.now()));
        List<Broker> states = Brokers.probe(plan, run);
        Instant now = run.now();
        RabbitRecord record = run.memory().get(RabbitRecord.MEMO);
        Duration quiet = record.quietTime(now);
        BrokerAction next = BrokerStart.next(states, record.tried(), quiet, settings.timeouts());
        // read the configuration only before starting a broker or asking a person: it is slow while masters boot
        if ((next instanceof BrokerAction.Begin || next instanceof BrokerAction.AskAboutBrokers)
                && Brokers.areElsewhere(states, run)) {
            run.note("RabbitMQ runs on other hosts, so none is started on the masters");
            next = new BrokerAction.AllRun();
        }
        List<Repair> due = next instanceof BrokerAction.Begin begin ? begin.repairs() : List.of();
        String forced =
                BrokerStart.forcedBootCandidate(states).map(Target::node).orElse("");
        run.memory().change(RabbitRecord.MEMO, before -> before.afterCheck(due, forced));
        Waits.show(
                run,
                "brokers",
                next instanceof BrokerAction.AllRun
                        ? List.of()
                        : states.stream()
                                .filter(broker -> !broker.runs())
                                .map(broker -> "RabbitMQ on %s is %s"
                                        .formatted(broker.node().node(), broker.description()))
                                .toList());
        RabbitView view = RabbitView.of(plan, states, record.tried(), next, now);
        run.transcript()
                .recordList(
                        run.workId(),
                        "rabbit",
                        view.what().stream()
                                .map(row -> ListedObject.of(row.node(), row))
                                .toList());
        return Outcome.done(
                Map.of(
                        "rabbitRuns", next instanceof BrokerAction.AllRun,
                        "rabbitStartable", next instanceof BrokerAction.Begin,
                        "worthWaiting", next instanceof BrokerAction.AwaitBrokers,
                        "nextLook", LookAtServices.pause(quiet).toString()),
                Map.of("rabbit", view));
    }
}
