package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.health.RepairOrder;
import io.quiesce.stacks.openvstorage.node.Repair;
import io.quiesce.stacks.openvstorage.node.RepairOutcome;
import io.quiesce.stacks.openvstorage.node.ServiceStarter;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Repairs the nodes in parallel, and the services of one node in sequence. */
@Described(
        name = "Repair services",
        version = 2,
        text = "Starts or restarts the services that failed the last health check, lowest layer first. It tries each"
                + " service at most twice. The next check shows the result.",
        changes = NodeScope.CLUSTER,
        raisesStepFailed = false)
@Component
public final class RepairServices implements Step {

    @Override
    public Outcome run(Run run) {
        HealthRecord record = run.memory().get(HealthRecord.MEMO);
        List<Repair> batch = RepairOrder.next(record.problems(), record.tries()).batch();
        if (batch.isEmpty()) {
            return Outcome.done();
        }
        Map<Target, List<Repair>> byNode =
                batch.stream().collect(Collectors.groupingBy(Repair::target, TreeMap::new, Collectors.toList()));
        ServiceStarter starter = new ServiceStarter(run.runner());
        run.nodes(byNode.keySet())
                .ask(target -> repairInTurn(byNode.getOrDefault(target, List.of()), starter))
                .values()
                .forEach(notes -> notes.forEach(run::note));
        run.memory().change(HealthRecord.MEMO, before -> before.withTried(batch));
        return Outcome.done();
    }

    private static List<String> repairInTurn(List<Repair> repairs, ServiceStarter starter) {
        return repairs.stream().map(repair -> repair(repair, starter)).toList();
    }

    /** Does the repair, and returns a note about its result. */
    public static String repair(Repair repair, ServiceStarter starter) {
        return sentence(repair, Reading.readable(() -> starter.repair(repair)));
    }

    private static String sentence(Repair repair, Reading<RepairOutcome> reading) {
        String what = "%s: %s %s"
                .formatted(repair.target().node(), repair.verb().name().toLowerCase(Locale.ROOT), repair.service());
        if (reading instanceof Reading.NotRead<RepairOutcome> failed) {
            return what + " has an unknown result: " + failed.why();
        }
        RepairOutcome outcome = reading.orElseThrow();
        if (outcome instanceof RepairOutcome.ServiceRuns runs) {
            return what + " worked: " + runs.said();
        }
        if (outcome instanceof RepairOutcome.ServiceRanAlready ran) {
            return what + " was not needed: " + ran.said();
        }
        if (outcome instanceof RepairOutcome.ServiceWaits waits) {
            return what + " was done, and the service is waiting for a dependency: " + waits.said();
        }
        if (outcome instanceof RepairOutcome.NotInstalled none) {
            return what + " was skipped, it is not installed: " + none.said();
        }
        RepairOutcome.StillDown down = (RepairOutcome.StillDown) outcome;
        return (what + " did not help: " + down.said() + " " + down.start()).strip();
    }
}
