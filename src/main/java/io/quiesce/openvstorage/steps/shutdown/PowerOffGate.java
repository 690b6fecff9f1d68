package io.quiesce.openvstorage.steps.shutdown;

import static io.quiesce.openvstorage.steps.state.OpenVStorageFailureReason.NO_FLUSH_PLANNED;

import io.quiesce.command.Target;
import io.quiesce.execution.api.Assignment;
import io.quiesce.execution.api.Failure;
import io.quiesce.inventory.Inventory;
import io.quiesce.openvstorage.node.OpenVStorage;
import io.quiesce.openvstorage.shutdown.ShutdownPlan;
import io.quiesce.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.openvstorage.steps.state.SurveyedShutdown;
import io.quiesce.openvstorage.steps.vms.GuestsOfPlan;
import io.quiesce.steps.plan.AnyPlan;
import io.quiesce.transcript.Decisions;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Prevents any step from powering off Open vStorage nodes while the run still has debts. */
@Component
public final class PowerOffGate {

    /** The shared steps that can power nodes off. A node that is skipped there stays on. */
    private static final Set<String> SHUTTING_DOWN = Set.of("shutDownHosts", "waitUntilHostsAreOff");

    private final AnyPlan plans;
    private final Inventory inventory;
    private final ShutdownRecords records;
    private final Decisions decisions;
    private final PowerOffProbe look;

    PowerOffGate(AnyPlan plans, Inventory inventory, ShutdownRecords records, Decisions decisions, PowerOffProbe look) {
        this.plans = plans;
        this.inventory = inventory;
        this.records = records;
        this.decisions = decisions;
        this.look = look;
    }

    /** @param isOnItsWay whether the debt may clear by waiting */
    record Owed(Failure failure, boolean isOnItsWay) {}

    /** Returns the first debt; empty if the nodes may be powered off. */
    Optional<Owed> owed(Assignment assignment, ShutdownPlan plan, Set<String> going) {
        ShutdownRecord record = records.of(assignment.runId());
        Set<String> leftOut = new TreeSet<>(record.leftOut());
        leftOut.addAll(decisions.skipped(assignment.runId(), GuestsOfPlan.STEPS));
        leftOut.addAll(decisions.skipped(assignment.runId(), SHUTTING_DOWN));
        leftOut.addAll(plan.leftOut());
        PowerOffPreconditions debts = new PowerOffPreconditions(plan, record, leftOut);
        BeforePowerOff seen = look.before(going, debts, assignment);
        return debts.first(seen).map(failure -> new Owed(failure, debts.isOnItsWay(seen)));
    }

    /** The check for shared steps. Nodes of other stacks pass; Open vStorage nodes need a shutdown plan. */
    public Optional<Failure> owed(Assignment assignment, Collection<Target> going) {
        String cluster = going.iterator().next().cluster();
        if (!inventory.require(cluster).stack().equals(OpenVStorage.STACK)) {
            return Optional.empty();
        }
        Set<String> nodes = going.stream().map(Target::node).collect(Collectors.toCollection(TreeSet::new));
        if (plans.of(assignment.runId()) instanceof SurveyedShutdown surveyed) {
            return owed(assignment, surveyed.plan(), nodes).map(Owed::failure);
        }
        String text =
                "Nothing tells whether the volumes of these nodes are flushed. Let 'Run pre-flight checks for shutdown' make the plan.";
        return Optional.of(Failure.of(NO_FLUSH_PLANNED, "Shut down hosts", text)
                .onNodes(nodes)
                .skippedBy(PowerOffSentences.ALL_STAY_ON));
    }
}
