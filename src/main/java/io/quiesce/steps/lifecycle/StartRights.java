package io.quiesce.steps.lifecycle;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.ClusterRight;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.lock.ApprovalRules;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.ClusterRules;
import io.quiesce.run.lock.Hold;
import io.quiesce.run.lock.Holds;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.runbooks.questions.Respondent;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.springframework.stereotype.Component;

/**
 * Refuses a start if the person is not in a group that the cluster requires, or if the cluster is on hold. Neither rule
 * applies to the shutdown for a power failure.
 */
@Component
record StartRights(
        ClusterRules rules, Holds holds, Inventory inventory, ClusterLocks locks, SiteClusters siteClusters) {

    /** @throws RequestRefused if the run may not start */
    void require(
            Respondent starter,
            ProcessDefinition runbook,
            ClusterLock lock,
            Optional<ReadOnlyRun.Kind> readOnly,
            Optional<ChildRun> child) {
        if (starter.groups().contains(Starter.EDITOR_PLAN)) {
            // the diagram may have replaced the cluster that the editor asked for
            Optional<String> refusal = readOnly.equals(Optional.of(ReadOnlyRun.Kind.PLAN_ONLY))
                    ? rules.find(lock.cluster()).editorPlanRefusal(lock.cluster())
                    : Optional.of("Editors may start only plan-only runs.");
            refusal.ifPresent(why -> {
                throw RequestRefused.notAllowed(why).forStart(runbook.getName(), lock.cluster());
            });
            return;
        }
        // a child run inherits its parent's right to start; its approval is checked separately
        if (child.isEmpty()
                && !readOnly.equals(Optional.of(ReadOnlyRun.Kind.STATUS))
                && !starter.name().equals(Starter.SCHEDULE)
                && !starter.name().equals(Starter.QUIESCE)) {
            Collection<String> groups =
                    starter.name().equals(Starter.TIMER) ? ApprovalRules.TIMER_GROUPS : starter.groups();
            rules.find(lock.cluster()).refusal(ClusterRight.START, groups).ifPresent(why -> {
                throw RequestRefused.notAllowed(why).forStart(runbook.getName(), lock.cluster());
            });
        }
    }

    /** @throws RequestRefused if a cluster that the run would lock is on hold */
    void requireNoHold(Collection<String> groupsOfStarter, ClusterLock lock, Optional<ChildRun> child) {
        if (!groupsOfStarter.contains(Starter.POWER_FAILURE)
                && child.filter(this::mustGoOn).isEmpty()) {
            firstHold(lock).ifPresent(hold -> {
                throw new RequestRefused(RequestRefused.Kind.LOCKED, hold.refusal());
            });
        }
    }

    /**
     * Whether the child ignores holds. A site run or shutdown is not stopped halfway: a power failure may rely on it.
     */
    private boolean mustGoOn(ChildRun child) {
        ClusterLock parent = locks.requireByRun(child.parentId());
        return inventory.site(parent.cluster()).isPresent()
                || inventory.require(parent.cluster()).stack().shutdownRunbook().equals(parent.runbook());
    }

    private Optional<Hold> firstHold(ClusterLock lock) {
        List<String> clusters = siteClusters.findAffected(lock);
        return holds.findAll().values().stream()
                .filter(hold -> clusters.contains(hold.cluster()))
                .findFirst();
    }
}
