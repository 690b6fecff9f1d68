package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.plan.BootReadiness;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.steps.power.PowerWait;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Backend nodes come up in two stages, and this is the second. Their disk services start only once the masters are up.
 */
@Described(
        name = "Wait for backend services",
        text = "Waits until the services of the backend nodes run, for at most five minutes. What "
                + "does not run by then is noted and left to the health check.",
        refusesOnly = true)
@Component
final class WaitForBackend implements Step {

    private static final Duration LIMIT = Duration.ofMinutes(5);

    @Override
    public Outcome run(Run run) {
        RestartPlan plan = run.approvedPlan(RestartPreflightResult.class).plan();
        if (plan.backends().isEmpty()) {
            return Outcome.done();
        }
        NodeProbe probe = new NodeProbe(run.runner(), run.clock());
        Map<Target, Reading<NodeFacts>> readings =
                run.nodes(Target.listOf(plan.cluster(), plan.backends())).read(probe::read);
        List<String> obstacles = readings.entrySet().stream()
                .flatMap(node -> obstacle(node.getKey().node(), node.getValue(), plan).stream())
                .sorted()
                .toList();
        // the health check that follows asks a person about an unreadable node
        int givenUp = run.round() < Waits.RETRIES_IF_UNREADABLE
                ? 0
                : NodeReadings.unreadable(readings).size();
        boolean isWaiting = obstacles.size() > givenUp && run.waited().compareTo(LIMIT) < 0;
        Waits.show(run, "backend nodes", isWaiting ? obstacles : List.of());
        if (isWaiting) {
            return Outcome.again(PowerWait.pauseUntilUp(run.waited()));
        }
        obstacles.forEach(run::note);
        return Outcome.done();
    }

    private static Optional<String> obstacle(String node, Reading<NodeFacts> reading, RestartPlan plan) {
        if (reading instanceof Reading.NotRead<?> failed) {
            return Optional.of(node + ": not checked: " + failed.why());
        }
        List<String> down = BootReadiness.stoppedAlbaServices(reading.orElseThrow()).stream()
                .filter(service -> !plan.known().contains(node + "/" + service))
                .toList();
        return down.isEmpty() ? Optional.empty() : Optional.of(node + ": not running yet: " + String.join(", ", down));
    }
}
