package io.quiesce.automation.status;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Question;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.TimeUnit;
import org.camunda.bpm.engine.TaskService;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Asks for the state of a locked cluster when a person has to decide, and between the turns of a long series. */
@Component
public final class StatesDuringRuns {

    private static final Duration PAUSE_IN_SERIES = Duration.ofMinutes(2);

    private final ClusterStatus status;
    private final ClusterLocks locks;
    private final ChildRuns children;
    private final TaskService tasks;
    private final Inventory inventory;
    private final StatusSettings settings;

    StatesDuringRuns(
            ClusterStatus status,
            ClusterLocks locks,
            ChildRuns children,
            TaskService tasks,
            Inventory inventory,
            StatusSettings settings) {
        this.status = status;
        this.locks = locks;
        this.children = children;
        this.tasks = tasks;
        this.inventory = inventory;
        this.settings = settings;
    }

    @Scheduled(fixedDelay = 5, timeUnit = TimeUnit.SECONDS)
    void poll() {
        try {
            if (settings.afterRuns()) {
                requestWhatIsDue();
            }
        } catch (RuntimeException e) {
            // run.execution already logs a database outage, once
            if (DatabaseTrouble.explain(e).isEmpty()) {
                throw e;
            }
        }
    }

    public void requestWhatIsDue() {
        for (ClusterLock lock : locks.findAll()) {
            String cluster = lock.cluster();
            if (inventory.cluster(cluster).isPresent() && !status.isBeingChecked(cluster)) {
                Instant checked = status.findLatest(cluster)
                        .map(ClusterState::checkedAt)
                        .filter(lock.takenAt()::isBefore)
                        .orElse(lock.takenAt());
                if (asksSince(cluster, checked) || hasEndedTurnSince(lock, checked.plus(PAUSE_IN_SERIES))) {
                    status.request(cluster, Starter.QUIESCE);
                }
            }
        }
    }

    /** Whether a question was opened after this time. Approvals do not count, because a plan has its own checks. */
    private boolean asksSince(String cluster, Instant time) {
        return tasks
                .createTaskQuery()
                .taskCreatedAfter(Date.from(time))
                .or()
                .processInstanceBusinessKey(cluster)
                .processInstanceBusinessKeyLike(cluster + "/%")
                .endOr()
                .list()
                .stream()
                .anyMatch(task -> !task.getTaskDefinitionKey().equals(Question.APPROVE_PLAN.idAt("")));
    }

    private boolean hasEndedTurnSince(ClusterLock lock, Instant time) {
        return children.findByParent(lock.runId()).stream()
                .anyMatch(child -> !child.planOnly()
                        && child.cluster().equals(lock.cluster())
                        && child.endedAt() != null
                        && child.endedAt().isAfter(time));
    }
}
