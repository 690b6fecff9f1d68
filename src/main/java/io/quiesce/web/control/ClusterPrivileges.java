package io.quiesce.web.control;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.ClusterRight;
import io.quiesce.run.lock.ApprovalRules;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.ClusterRules;
import io.quiesce.runbooks.questions.TaskQuestions;
import io.quiesce.web.history.OpenTask;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/**
 * Restricts a visitor's privileges to the groups that a cluster or site allows. For starts and answers the engine
 * enforces this, and this class only predicts its decision. Thread-safe.
 */
@Component
public final class ClusterPrivileges {

    private final ClusterRules rules;
    private final ClusterLocks locks;
    private final RunList runs;
    private final TaskQuestions questions;

    ClusterPrivileges(ClusterRules rules, ClusterLocks locks, RunList runs, TaskQuestions questions) {
        this.rules = rules;
        this.locks = locks;
        this.runs = runs;
        this.questions = questions;
    }

    public boolean isAllowed(Visitor visitor, Privilege privilege, String cluster) {
        return visitor.has(privilege) && refusal(visitor, privilege, cluster).isEmpty();
    }

    /** @throws RequestRefused if the visitor lacks the role, or a group of the cluster */
    public void require(Visitor visitor, Privilege privilege, String cluster) {
        visitor.require(privilege);
        refusal(visitor, privilege, cluster).ifPresent(why -> {
            throw RequestRefused.notAllowed(why);
        });
    }

    /** Like {@link #require}, for the cluster or site of a run. */
    public void requireOnRun(Visitor visitor, Privilege privilege, String runId) {
        visitor.require(privilege);
        if (rules.namesGroups()) {
            require(visitor, privilege, clusterOf(runId));
        }
    }

    private String clusterOf(String runId) {
        return locks.findByRun(runId)
                .map(ClusterLock::cluster)
                .or(() -> runs.find(runId).map(RunFacts::cluster))
                .orElseThrow(() -> RequestRefused.unknown("run", runId));
    }

    /** Returns why the groups of the cluster refuse the visitor; empty if they do not. Ignores the role. */
    public Optional<String> refusal(Visitor visitor, Privilege privilege, String cluster) {
        Function<ClusterRight, Optional<String>> lacks =
                right -> rules.find(cluster).refusal(right, visitor.groups());
        return switch (privilege) {
            case START, ASK_IN_ADVANCE -> lacks.apply(ClusterRight.START);
            case PLAN_AS_EDITOR -> rules.find(cluster).editorPlanRefusal(cluster);
            case ABORT, STEER_SERIES, RETRY -> lacks.apply(ClusterRight.ABORT);
            case HOLD -> lacks.apply(ClusterRight.ANSWER);
            // both the requester and the approver of an approval in advance may withdraw it
            case WITHDRAW -> lacks.apply(ClusterRight.START).flatMap(any -> lacks.apply(ClusterRight.ANSWER));
            // a forgotten group must not keep a power supply from shutting a cluster down
            case REPORT_POWER_FAILURE ->
                visitor.groups().contains("powersupply") ? Optional.empty() : lacks.apply(ClusterRight.START);
            default -> Optional.empty();
        };
    }

    /** Returns why the groups of one of these clusters keep the visitor from answering; empty if none do. */
    public Optional<String> refusalToAnswer(Visitor visitor, List<String> clusters) {
        return clusters.stream()
                .flatMap(cluster -> rules.find(cluster).refusal(ClusterRight.ANSWER, visitor.groups()).stream())
                .findFirst();
    }

    public boolean mayStart(Visitor visitor, String cluster) {
        return isAllowed(visitor, Privilege.START, cluster);
    }

    /** Returns why a visitor whose role may start runs cannot start one here; empty for everybody else. */
    public String whyNoStart(Visitor visitor, String cluster) {
        return visitor.mayStart() ? refusal(visitor, Privilege.START, cluster).orElse("") : "";
    }

    /** Returns the privilege that decides whether this visitor may start a plan-only run here. */
    public Privilege neededToPlan(Visitor visitor, String cluster) {
        return visitor.has(Privilege.PLAN_AS_EDITOR) && !mayStart(visitor, cluster)
                ? Privilege.PLAN_AS_EDITOR
                : Privilege.START;
    }

    public boolean mayHold(Visitor visitor, String cluster) {
        return isAllowed(visitor, Privilege.HOLD, cluster);
    }

    public boolean mayWithdraw(Visitor visitor, List<String> clusters) {
        return clusters.stream().allMatch(cluster -> isAllowed(visitor, Privilege.WITHDRAW, cluster));
    }

    public String whoMayAnswer(String cluster, OpenTask task) {
        ApprovalRules its = rules.find(cluster);
        String exception = its.secondPerson() ? questions.whoCannotApprove(task.id()) : "";
        return (its.whoMayAnswer(task.groups()) + " " + exception).strip();
    }
}
