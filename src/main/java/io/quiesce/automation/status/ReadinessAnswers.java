package io.quiesce.automation.status;

import io.quiesce.automation.notifications.Alarm;
import io.quiesce.core.basics.Durations;
import io.quiesce.core.basics.Starter;
import io.quiesce.core.facts.Readiness.Answer;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.RunTimes;
import io.quiesce.runbooks.ReadOnlyRunEndListener;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ManagementService;
import org.springframework.stereotype.Component;

/** Stores the results of scheduled plan-only runs as readiness, and notifies people when a result changes. */
@Component
record ReadinessAnswers(
        Readinesses readinesses,
        ClusterLocks locks,
        ChildRuns children,
        Inventory inventory,
        Alarm alarm,
        ManagementService jobs,
        Clock clock,
        RunTimes times)
        implements ReadOnlyRunEndListener {

    /**
     * Ignores a plan that was made during maintenance, which says nothing about readiness. Also ignores child runs,
     * because the result of their series covers them.
     */
    @Override
    public void onRunEnded(ReadOnlyRun run) {
        Answer answer = run.answer();
        if (run.kind() == ReadOnlyRun.Kind.PLAN_ONLY
                && run.routine()
                && !run.lock().person().equals(Starter.QUIESCE)
                && answer != null
                && children.find(run.id()).isEmpty()
                && !isInMaintenance(run.lock().cluster())) {
            ScheduleKey scheduleKey = ScheduleKey.of(run);
            Optional<String> battery = batteryWarning(scheduleKey);
            save(
                    scheduleKey,
                    run.lock().person().equals(Starter.TIMER),
                    battery.isPresent() && answer == Answer.READY ? Answer.WARNINGS : answer,
                    (run.why() + " " + battery.orElse("")).strip(),
                    run.id());
        }
    }

    /** Whether a run holds this cluster, or this site or one of its clusters. */
    boolean isInMaintenance(String name) {
        return Stream.concat(Stream.of(name), inventory.site(name).stream().flatMap(site -> site.clusters().stream()))
                .anyMatch(each -> locks.findByCluster(each).isPresent());
    }

    /**
     * Warns if the last shutdown took longer than the battery lasts. This is deliberately not a finding of the plan,
     * where it would keep a shutdown waiting for a person while the battery runs down.
     */
    private Optional<String> batteryWarning(ScheduleKey scheduleKey) {
        return inventory
                .clusterOrSite(scheduleKey.cluster())
                .filter(cluster -> cluster.stack().shutdownRunbook().equals(scheduleKey.runbook()))
                .flatMap(Cluster::battery)
                .flatMap(battery -> times.find(scheduleKey.cluster(), scheduleKey.runbook())
                        .filter(took -> took.compareTo(battery) > 0)
                        .map(took -> "The battery lasts %s, but the last shutdown took %s."
                                .formatted(Durations.exactText(battery), Durations.exactText(took))));
    }

    void startFailed(ScheduleKey scheduleKey, String why) {
        save(scheduleKey, false, Answer.UNKNOWN, why, "");
    }

    private void save(ScheduleKey scheduleKey, boolean byTimer, Answer answer, String reason, String runId) {
        Optional<Answer> before = readinesses.save(scheduleKey, byTimer, answer, reason, runId, clock.instant());
        // a first result is announced only if it is bad
        if (answer != before.orElse(Answer.READY)) {
            String about = scheduleKey.node().isEmpty()
                    ? scheduleKey.runbook()
                    : scheduleKey.runbook() + " for " + scheduleKey.node();
            String was = before.map(earlier -> "Previously: %s. ".formatted(earlier.label()))
                    .orElse("");
            alarm.inform(
                    UUID.randomUUID().toString(),
                    runId,
                    scheduleKey.cluster(),
                    "Readiness of %s: %s".formatted(about, answer.label()),
                    (reason + " " + was).strip());
        }
    }

    /** Removes the answers that no schedule and no timer will renew. */
    void removeOrphans() {
        Set<ScheduleKey> scheduled = inventory.clustersAndSites().stream()
                .flatMap(
                        cluster -> cluster.schedule().readiness().stream().map(entry -> ScheduleKey.of(cluster, entry)))
                .collect(Collectors.toSet());
        readinesses.findSubjects(false).stream()
                .filter(scheduleKey -> !scheduled.contains(scheduleKey))
                .forEach(readinesses::remove);
        readinesses.findSubjects(true).stream()
                .filter(scheduleKey -> !scheduled.contains(scheduleKey) && !hasStartTimer(scheduleKey.runbook()))
                .forEach(readinesses::remove);
    }

    private boolean hasStartTimer(String runbook) {
        return jobs.createJobQuery().timers().processDefinitionKey(runbook).list().stream()
                .anyMatch(timer -> timer.getProcessInstanceId() == null);
    }
}
