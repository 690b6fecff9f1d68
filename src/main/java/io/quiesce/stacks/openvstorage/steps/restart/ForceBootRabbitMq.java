package io.quiesce.stacks.openvstorage.steps.restart;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.BOOT_NOT_FORCED;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.node.BrokerStart;
import io.quiesce.stacks.openvstorage.node.ForcedBoot;
import io.quiesce.stacks.openvstorage.node.ForcedBoot.BootOutcome;
import io.quiesce.stacks.openvstorage.node.RepairOutcome;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.state.RabbitRecord;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.steps.drain.ConfirmedForce;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.RecordPerRun;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

@Described(
        name = "Force boot of RabbitMQ",
        version = 2,
        text = "Makes one broker boot without waiting for the others. One person chose force_boot, and another person"
                + " confirmed it. The step forces only the broker that both of them saw. If a broker runs by now, or"
                + " another one would be forced, the step forces none. The other brokers follow after the next"
                + " check.",
        changes = NodeScope.CLUSTER,
        plan = true,
        force = "force_boot")
@Component
final class ForceBootRabbitMq implements Step {

    private final Decisions decisions;
    private final Brokers brokers;
    private final RecordPerRun<RabbitRecord> rabbitRecords;

    ForceBootRabbitMq(Decisions decisions, Brokers brokers, RecordPerRun<RabbitRecord> rabbitRecords) {
        this.decisions = decisions;
        this.brokers = brokers;
        this.rabbitRecords = rabbitRecords;
    }

    @Override
    public Outcome run(StepContext context) {
        Set<String> confirmed = ConfirmedForce.objects(decisions, context, "force_boot");
        RestartPlan plan = context.approvedPlan(RestartPreflightResult.class).plan();

        Optional<Target> target = BrokerStart.forcedBootCandidate(brokers.probe(plan, context));
        if (target.isEmpty() || !confirmed.contains(target.get().node())) {
            String text = "RabbitMQ was not force-booted, since its state has changed after the confirmation";
            context.note(confirmed.isEmpty() ? text : String.join(", ", confirmed) + ": " + text);
            return Outcome.done();
        }
        Reading<BootOutcome> reading = new ForcedBoot(context.runner()).force(target.get());
        return reading instanceof Reading.NotRead<BootOutcome> failed
                ? Outcome.transientFailure(failure(target.get(), failed.why()))
                : recordOutcome(context, target.get(), reading.orElseThrow());
    }

    private Outcome recordOutcome(StepContext context, Target target, BootOutcome outcome) {
        if (outcome instanceof BootOutcome.BootRefused refused) {
            return Outcome.failed(failure(target, refused.why()));
        }
        String text = outcome instanceof BootOutcome.BootForced forced
                ? "RabbitMQ was force-booted; " + startSentence(forced.start())
                : "RabbitMQ was not force-booted, since it is running";
        context.note(target.node() + ": " + text);
        rabbitRecords.update(context.runId(), record -> record.resetAt(context.now()));
        return Outcome.done();
    }

    private static String startSentence(Reading<RepairOutcome> reading) {
        if (reading instanceof Reading.NotRead<RepairOutcome> failed) {
            return "the result of its start is unknown: " + failed.why();
        }
        return reading.orElseThrow() instanceof RepairOutcome.StillDown down
                ? ("its start did not help: " + down.said() + " " + down.start()).strip()
                : "it was started";
    }

    private Failure failure(Target target, String why) {
        return Failures.onNodes(
                BOOT_NOT_FORCED,
                name(),
                Map.of(target, why),
                "RabbitMQ stays as it is; the run continues, and the health check will report it.");
    }
}
