package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.restart.FirstStage;
import io.quiesce.stacks.openvstorage.restart.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.state.SurveyedRestart;
import io.quiesce.steps.switching.PowerWait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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
    public Outcome run(StepContext context) {
        RestartPlan plan = context.approvedPlan(SurveyedRestart.class).plan();
        if (plan.backends().isEmpty()) {
            return Outcome.done();
        }
        Map<String, String> obstacles = obstaclesByNode(plan, context);
        Duration waited = context.waited();
        if (!obstacles.isEmpty() && waited.compareTo(LIMIT) < 0) {
            return Outcome.again(PowerWait.pauseUntilUp(waited));
        }
        obstacles.forEach((node, what) -> context.note(node + ": " + what));
        return Outcome.done();
    }

    private Map<String, String> obstaclesByNode(RestartPlan plan, StepContext context) {
        NodeProbe look = new NodeProbe(context.runner(), context.clock());
        Set<String> oldProblems = Set.copyOf(plan.known());
        Map<String, String> obstacles = new TreeMap<>();
        List<Target> backends = Target.listOf(plan.cluster(), plan.backends());
        context.fanOut()
                .over(backends, target -> Reading.readable(() -> look.read(target)))
                .forEach((target, reading) -> {
                    if (reading instanceof Reading.NotRead<?> failed) {
                        obstacles.put(target.node(), "not looked at: " + failed.why());
                        return;
                    }
                    List<String> down = FirstStage.stoppedAlbaServices(reading.orElseThrow()).stream()
                            .filter(service -> !oldProblems.contains(target.node() + "/" + service))
                            .toList();
                    if (!down.isEmpty()) {
                        obstacles.put(target.node(), "not running yet: " + String.join(", ", down));
                    }
                });
        return obstacles;
    }
}
