package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_UP;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.WrittenDuration;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.RunPart;
import io.quiesce.steps.support.RunValues;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

@Described(
        name = "Wait until hosts answer",
        keywords = {"boot", "ssh"},
        text = "Waits until each chosen node runs commands again. It does not check their services.",
        parts = ChosenNodes.class,
        inputs =
                @Described.Input(
                        name = "within",
                        label = "Timeout",
                        text = "How long the boot may take. The self-test alone can take minutes.",
                        kind = InputKind.DURATION,
                        defaultValue = "PT15M"),
        sets = @Described.Sets(name = "hostsLeftOut", text = "true if some of the chosen nodes were skipped"))
@Component
final class WaitUntilHostsAnswer implements Step {

    private final ChosenNodes nodes;
    private final RunValues records;
    private final PowerWait power;
    private final Waits waits;

    WaitUntilHostsAnswer(ChosenNodes nodes, RunValues records, PowerWait power, Waits waits) {
        this.nodes = nodes;
        this.records = records;
        this.power = power;
        this.waits = waits;
    }

    @Override
    public Outcome run(StepContext context) {
        List<Target> chosen = nodes.takingPartIn(RunPart.POWER_ON, context);
        Outcome done = Outcome.done(
                Map.of("hostsLeftOut", chosen.size() < nodes.select(context).size()));
        Map<Target, String> silent = power.notUpYet(context, chosen);
        chosen.stream()
                .filter(target -> !silent.containsKey(target))
                .forEach(target -> records.clearOff(context.runId(), target.node()));
        Duration waited = context.waited();
        Duration timeout = WrittenDuration.parse(context.inputs().getOrDefault("within", "PT15M"))
                .orElse(Duration.ofMinutes(15));
        if (!silent.isEmpty() && waited.compareTo(timeout) < 0) {
            waits.showNodes(context, "nodes", silent);
            return Outcome.again(PowerWait.pauseUntilUp(waited));
        }
        waits.end(context, "nodes");
        return silent.isEmpty()
                ? done
                : Outcome.failed(
                        Failures.onNodes(NODE_NOT_UP, name(), silent, "The run continues without these nodes."));
    }
}
