package io.quiesce.steps.power;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.remote.hosts.RunningUnits;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

@Described(
        name = "Note running units",
        keywords = {"systemd", "invocation id", "restart"},
        text = "Notes the invocation id of each running unit that stack.yml names, on the nodes of the run. Place it "
                + "before the drain.",
        raisesStepFailed = false)
@Component
record NoteUnits(DeployedDiagram diagrams) implements Step {

    /** The invocation ids by node and unit. A node whose units could not be read is missing. */
    static final Memo<Map<String, Map<String, String>>> NOTED =
            new Memo<>("running units", new TypeReference<>() {}, Map.of());

    @Override
    public Outcome run(Run run) {
        Map<Target, Reading<Map<String, String>>> units = read(run);
        units.forEach((target, reading) ->
                reading.asOptional().ifPresent(ids -> run.memory().put(NOTED, target.node(), ids)));
        return againIfUnread(run, units).orElseGet(Outcome::done);
    }

    /** Asks no node if the stack names no units. */
    Map<Target, Reading<Map<String, String>>> read(Run run) {
        List<String> patterns = diagrams.readForRun(run.id())
                .runbook()
                .stackFiles()
                .file(run.cluster().stack().id())
                .units();
        RunScope scope = RunScope.of(run);
        return patterns.isEmpty()
                ? Map.of()
                : run.nodes(scope.targets(scope.remainingNodes(NodeSelector.NODE)))
                        .ifAny()
                        .ask(target -> RunningUnits.read(target, patterns, run.runner()));
    }

    static Optional<Outcome> againIfUnread(Run run, Map<Target, Reading<Map<String, String>>> units) {
        boolean isUnread = units.values().stream().anyMatch(Reading.NotRead.class::isInstance);
        return isUnread && run.round() < Waits.RETRIES_IF_UNREADABLE
                ? Optional.of(Outcome.again(Duration.ofSeconds(5)))
                : Optional.empty();
    }
}
