package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Cluster;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.health.ClusterAnswers;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.health.StatusResults;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.plan.PastShutdown;
import io.quiesce.stacks.openvstorage.plan.StoppedGuests;
import io.quiesce.stacks.openvstorage.steps.state.ChangesInEffect;
import io.quiesce.stacks.openvstorage.steps.state.LastShutdown;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.vms.GuestCopies;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.steps.finalcheck.AbsentHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

@Described(
        name = "Check environment",
        keywords = {"status", "state"},
        text = "For the status runbook. Checks services, Arakoon, vPools and volumes without writing to a vPool. "
                + "It also reports virtual machines that a run has stopped and that are still off.",
        raisesStepFailed = false)
@Component
public final class CheckEnvironment implements Step {

    public static final String HEALTH_CHECK = "open-vstorage-health-check";

    private final LastShutdown lastShutdown;
    private final ShutdownRecords records;
    private final ChangesInEffect changes;

    CheckEnvironment(LastShutdown lastShutdown, ShutdownRecords records, ChangesInEffect changes) {
        this.lastShutdown = lastShutdown;
        this.records = records;
        this.changes = changes;
    }

    @Override
    public Outcome run(Run run) {
        Cluster cluster = run.cluster();
        List<CheckResult> found = new ArrayList<>();
        // report stopped guests first, because the restart that is offered for them also repairs services
        List<MachineToStart> stopped = stoppedByRuns(cluster);
        if (!stopped.isEmpty()) {
            VirtualMachines guests = new VirtualMachines(run.runner());
            Map<Target, Reading<MachineListing>> listings = ask(run, node -> Reading.readable(() -> guests.list(node)));
            ChangesInEffect.closeGuests(run, listings);
            found.add(StoppedGuests.check(
                    cluster.name(),
                    stopped,
                    new GuestCopies(listings, records.lastSeenGuests(cluster.name()), cluster.vpools()),
                    NodeReadings.failures(listings),
                    new Remedy(RestartPreflightResult.RESTART, null)));
        }
        NodeExaminer examiner = new NodeExaminer(run.runner(), run.clock());
        ClusterAnswers answers = new ClusterAnswers(cluster, ask(run, node -> examiner.probe(node, cluster.vpools())));
        found.addAll(new StatusResults(
                        answers,
                        AbsentHosts.isAnySilent(run),
                        new Remedy(HEALTH_CHECK, null),
                        lastShutdown.findDiskNames(cluster.name()))
                .all());
        List<String> withoutLog = changes.noteVolumes(run, answers.volumeSample());
        if (!withoutLog.isEmpty()) {
            found.add(StatusResults.reportLostLogs(cluster.name(), withoutLog));
        }
        run.memory().checks().save(found, run.now());
        return Outcome.done();
    }

    /**
     * Returns the guests that runs have stopped. The open changes lack those of older records, and those
     * that shut down long after the request, so the shutdown record is read too.
     */
    private List<MachineToStart> stoppedByRuns(Cluster cluster) {
        List<MachineToStart> recorded =
                lastShutdown.find(cluster.name()).map(PastShutdown::machines).orElse(List.of());

        return Stream.concat(recorded.stream(), changes.stoppedGuests(cluster.name()).stream())
                .distinct()
                .toList();
    }

    private <T> Map<Target, T> ask(Run run, Function<Target, T> probe) {
        List<Target> nodes = Target.listOf(run.cluster().name(), AbsentHosts.answering(run));
        return run.nodes(nodes).ifAny().ask(probe);
    }
}
