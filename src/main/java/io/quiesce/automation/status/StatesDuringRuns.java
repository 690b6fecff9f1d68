package io.quiesce.automation.status;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.decisions.Question;
import io.quiesce.run.lease.ChildRuns;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.Leases;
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
    private final Leases leases;
    private final ChildRuns children;
    private final TaskService tasks;
    private final Inventory inventory;
    private final StatusSettings settings;

    StatesDuringRuns(
            ClusterStatus status,
            Leases leases,
            ChildRuns children,
            TaskService tasks,
            Inventory inventory,
            StatusSettings settings) {
        this.status = status;
        this.leases = leases;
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
            if (DatabaseTrouble.of(e).isEmpty()) {
                throw e;
            }
        }
    }

    public void requestWhatIsDue() {
        for (Lease lease : leases.all()) {
            String cluster = lease.cluster();
            if (inventory.cluster(cluster).isPresent() && !status.isBeingChecked(cluster)) {
                Instant checked = status.latest(cluster)
                        .map(ClusterState::checkedAt)
                        .filter(lease.takenAt()::isBefore)
                        .orElse(lease.takenAt());
                if (asksSince(cluster, checked) || hasEndedTurnSince(lease, checked.plus(PAUSE_IN_SERIES))) {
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

    private boolean hasEndedTurnSince(Lease lease, Instant time) {
        return children.ofParent(lease.runId()).stream()
                .anyMatch(child -> !child.planOnly()
                        && child.cluster().equals(lease.cluster())
                        && child.endedAt() != null
                        && child.endedAt().isAfter(time));
    }
}
