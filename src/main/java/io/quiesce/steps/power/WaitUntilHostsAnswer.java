package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_UP;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.WrittenDuration;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.NodeMemos;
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
        sets = @Described.Sets(name = "hostsLeftOut", text = "true if some of the chosen nodes were skipped"),
        skipMeans = Absence.SKIPPED_AT_POWER_ON)
@Component
record WaitUntilHostsAnswer(PowerWait power) implements Step {

    @Override
    public Outcome run(Run run) {
        List<Target> chosen = ChosenNodes.takingPartIn(RunPart.POWER_ON, run);
        Outcome done = Outcome.done(
                Map.of("hostsLeftOut", chosen.size() < ChosenNodes.select(run).size()));
        Map<Target, String> silent = power.notUpYet(run, chosen);
        chosen.stream()
                .filter(target -> !silent.containsKey(target))
                .forEach(target -> run.memory().remove(NodeMemos.OFF, List.of(target.node())));
        Duration waited = run.waited();
        Duration timeout = WrittenDuration.parse(run.inputs().getOrDefault("within", "PT15M"))
                .orElse(Duration.ofMinutes(15));
        if (!silent.isEmpty() && waited.compareTo(timeout) < 0) {
            Waits.showNodes(run, "nodes", silent);
            return Outcome.again(PowerWait.pauseUntilUp(waited));
        }
        Waits.end(run, "nodes");
        return silent.isEmpty()
                ? done
                : Outcome.failed(Failures.onNodes(NODE_NOT_UP, name(), silent, "The run continues without these nodes.")
                        .withSilent(silent.keySet().stream().map(Target::node).toList()));
    }
}
