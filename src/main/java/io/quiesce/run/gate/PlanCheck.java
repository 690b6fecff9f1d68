package io.quiesce.run.gate;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.Target;
import io.quiesce.core.database.EngineViews;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.Engine;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.PlanTypes;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunSources;
import io.quiesce.run.step.StepRefusedException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Proves that a run has an approved, unaltered plan, and that a command belongs to it. The plan comes from the database,
 * because a diagram or an administrator can write process variables. Thread-safe.
 *
 * <ul>
 *   <li>A <b>drawn step</b> takes its command or nodes from the diagram. It must have the inputs that were approved, and
 *       each change must match a row; see {@link RowMatch}.
 *   <li>A <b>step in Java</b> builds its own lines. The plan must have the step, and the node for that step. This holds
 *       only once the plan is approved; before that, {@link CommandGate} alone decides.
 *   <li>A <b>read-only command</b> is never compared by its line, because steps add probes of their own. Once the plan is
 *       approved, a drawn step that reads must have the approved inputs.
 *   <li>A run that has <b>no plan</b>, or none yet, has nothing to compare. {@link CommandGate} alone decides.
 *
 * </ul>
 */
@Component
public final class PlanCheck implements RunSources.Approvals {

    private final ClusterLocks locks;
    private final Plans plans;
    private final PlanTypes types;
    private final Engine engine;

    private final Transcript transcript;
    private final JdbcClient jdbc;

    public PlanCheck(
            ClusterLocks locks, Plans plans, PlanTypes types, Engine engine, Transcript transcript, JdbcClient jdbc) {
        this.locks = locks;
        this.plans = plans;
        this.types = types;
        this.engine = engine;

        this.transcript = transcript;
        this.jdbc = jdbc;
    }

    /** Checks each command of one step against the plan. */
    @FunctionalInterface
    interface Pass {

        Pass ANYTHING = (target, command) -> {};

        /** @throws StepRefusedException if the plan does not have this command for this node */
        void require(Target target, Command command);
    }

    @Override
    public PreflightResult requireApproved(String runId) {
        return requireApproved(plans.find(runId).orElseThrow(PlanCheck::noPlan));
    }

    @Override
    public <T extends PreflightResult> T requireApproved(String runId, Class<T> type) {
        return requireApproved(plans.find(runId).orElseThrow(PlanCheck::notApproved), type);
    }

    @Override
    public void requirePlanned(Run run, String bean) {
        Pass unused = passForChanges(run, bean);
    }

    Pass passForReadOnly(Run run, String bean) {
        if (SharedSteps.isDrawnStep(bean)) {
            plans.find(run.id())
                    .filter(plan -> plan.approvedBy() != null)
                    .ifPresent(plan -> passOfDrawnStep(plan, run, bean));
        }
        return Pass.ANYTHING;
    }

    Pass passForChanges(Run run, String bean) {
        return plans.find(run.id())
                .map(plan -> SharedSteps.isDrawnStep(bean)
                        ? passOfDrawnStep(plan, run, bean)
                        : passOfJavaStep(plan, run, bean))
                .orElse(Pass.ANYTHING);
    }

    private Pass passOfDrawnStep(StoredPlan plan, Run run, String bean) {
        requireApproved(plan);

        CommandSpec inputs = CommandSpec.of(bean, run.inputs());
        List<DrawnRow> rows = RowMatch.rowsOfStep(plan.document().rows(), run.step(), inputs);
        if (rows.isEmpty()) {
            throw notInPlan("%s, on %s"
                    .formatted(
                            inputs.command().isEmpty() ? "the step " + run.step() : inputs.command(), inputs.nodes()));
        }
        return (target, command) -> {
            requireClusterOfRun(run, target);
            if (rows.stream().noneMatch(row -> RowMatch.permits(row, target.node(), command))
                    && !wasSentBefore(run, target, command)) {
                throw notInPlan("%s, on %s".formatted(command.byUser() ? command.line() : command.id(), target.node()));
            }
        };
    }

    /** A runbook may make a plan without having it approved. Its Java steps then do their own permission checks. */
    private Pass passOfJavaStep(StoredPlan plan, Run run, String bean) {
        if (plan.approvedBy() == null) {
            return Pass.ANYTHING;
        }
        requireApproved(plan);
        List<String> nodes = plan.document().nodesOfJavaStep(bean);
        return (target, command) -> {
            requireClusterOfRun(run, target);
            if (!nodes.contains(target.node())) {
                throw notInPlan("a change by the step %s, on %s".formatted(run.step(), target.node()));
            }
        };
    }

    private void requireClusterOfRun(Run run, Target target) {
        if (!target.cluster().equals(locks.requireByRun(run.id()).cluster())) {
            throw notInPlan("a change in the cluster " + target.cluster());
        }
    }

    /** A retry sends an earlier change again under the same id, to get its result. A node starts each id only once. */
    private boolean wasSentBefore(Run run, Target target, Command command) {
        return transcript.forRun(run.id()).hasSent(target, command);
    }

    private PreflightResult requireApproved(StoredPlan plan) {
        return requireApproved(plan, types.typeOf(plan).orElseThrow(PlanCheck::noPlan));
    }

    private <T extends PreflightResult> T requireApproved(StoredPlan plan, Class<T> type) {
        String cluster = locks.requireByRun(plan.runId()).cluster();
        if (plan.approvedBy() == null) {
            throw notApproved();
        }
        requireFingerprint(plan, plan.document().fingerprint(type));
        requireFingerprint(plan, fingerprintShownIn(plan.runId()).orElse(null));
        T approved = plan.document().stackPlan(type);
        if (!approved.cluster().equals(cluster)) {
            throw GateRefusal.PLAN_FOR_OTHER_CLUSTER.because(
                    "The plan is for the cluster %s, but the run holds %s.".formatted(approved.cluster(), cluster));
        }
        return approved;
    }

    private static void requireFingerprint(StoredPlan plan, @Nullable Object found) {
        if (!plan.hash().equals(found)) {
            throw GateRefusal.PLAN_ALTERED.because(
                    "The plan is not the one that %s approved: its fingerprint is %s, expected %s."
                            .formatted(plan.approvedBy(), found, plan.hash()));
        }
    }

    /** Searches called phases too: if one contains the pre-flight checks and the approval, only it has the variable. */
    private Optional<Object> fingerprintShownIn(String instanceId) {
        return Optional.ofNullable(engine.runtime().getVariable(instanceId, "planHash"))
                .or(() -> jdbc
                        .sql("select phase from " + EngineViews.CALLS + " c where caller = ?")
                        .param(instanceId)
                        .query(String.class)
                        .list()
                        .stream()
                        .flatMap(phase -> fingerprintShownIn(phase).stream())
                        .findFirst());
    }

    private static StepRefusedException noPlan() {
        return GateRefusal.PLAN_NOT_APPROVED.because("This run has no plan to approve.");
    }

    private static StepRefusedException notApproved() {
        return GateRefusal.PLAN_NOT_APPROVED.because("Nobody has approved a plan of this run.");
    }

    private static StepRefusedException notInPlan(String what) {
        return GateRefusal.NOT_IN_PLAN.because(
                "The approved plan does not include this action: %s. It was not sent.".formatted(what));
    }
}
