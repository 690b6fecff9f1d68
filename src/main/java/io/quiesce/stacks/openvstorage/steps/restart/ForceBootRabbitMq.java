package io.quiesce.stacks.openvstorage.steps.restart;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.BOOT_NOT_FORCED;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.node.BrokerStart;
import io.quiesce.stacks.openvstorage.node.ForcedBoot;
import io.quiesce.stacks.openvstorage.node.ForcedBoot.BootOutcome;
import io.quiesce.stacks.openvstorage.node.RepairOutcome;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.state.RabbitRecord;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.steps.drain.ConfirmedForce;
import io.quiesce.steps.support.Failures;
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

    @Override
    public Outcome run(Run run) {
        Set<String> confirmed = ConfirmedForce.objects(run, "force_boot");
        RestartPlan plan = run.approvedPlan(RestartPreflightResult.class).plan();

        Optional<Target> target = BrokerStart.forcedBootCandidate(Brokers.probe(plan, run));
        if (target.isEmpty() || !confirmed.contains(target.get().node())) {
            String text = "RabbitMQ was not force-booted, since its state has changed after the confirmation";
            run.note(confirmed.isEmpty() ? text : String.join(", ", confirmed) + ": " + text);
            return Outcome.done();
        }
        Reading<BootOutcome> reading = new ForcedBoot(run.runner()).force(target.get());
        return reading instanceof Reading.NotRead<BootOutcome> failed
                ? Outcome.transientFailure(failure(target.get(), failed.why()))
                : recordOutcome(run, target.get(), reading.orElseThrow());
    }

    private Outcome recordOutcome(Run run, Target target, BootOutcome outcome) {
        if (outcome instanceof BootOutcome.BootRefused refused) {
            return Outcome.failed(failure(target, refused.why()));
        }
        String text = outcome instanceof BootOutcome.BootForced forced
                ? "RabbitMQ was force-booted; " + startSentence(forced.start())
                : "RabbitMQ was not force-booted, since it is running";
        run.note(target.node() + ": " + text);
        run.memory().change(RabbitRecord.MEMO, record -> record.resetAt(run.now()));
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
