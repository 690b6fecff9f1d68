package io.quiesce.automation.schedule;

import io.quiesce.automation.notifications.Alarm;
import io.quiesce.core.basics.Durations;
import io.quiesce.core.basics.Starter;
import io.quiesce.core.facts.Readiness.Answer;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.lease.ChildRuns;
import io.quiesce.run.lease.Leases;
import io.quiesce.run.lease.ReadOnlyRun;
import io.quiesce.run.lease.RunTimes;
import io.quiesce.runbooks.readonly.ReadOnlyRunOver;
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
final class ReadinessAnswers implements ReadOnlyRunOver {

    private final Readinesses readinesses;
    private final Leases leases;
    private final ChildRuns children;
    private final Inventory inventory;
    private final Alarm alarm;
    private final ManagementService jobs;
    private final Clock clock;
    private final RunTimes times;

    ReadinessAnswers(
            Readinesses readinesses,
            Leases leases,
            ChildRuns children,
            Inventory inventory,
            Alarm alarm,
            ManagementService jobs,
            Clock clock,
            RunTimes times) {
        this.readinesses = readinesses;
        this.leases = leases;
        this.children = children;
        this.inventory = inventory;
        this.alarm = alarm;
        this.jobs = jobs;
        this.clock = clock;
        this.times = times;
    }

    /**
     * Ignores a plan that was made during maintenance, which says nothing about readiness. Also ignores child runs,
     * because the result of their series covers them.
     */
    @Override
    public void over(ReadOnlyRun run) {
        Answer answer = run.answer();
        if (run.kind() == ReadOnlyRun.Kind.PLAN_ONLY
                && run.routine()
                && !run.lease().person().equals(Starter.QUIESCE)
                && answer != null
                && children.of(run.id()).isEmpty()
                && !isInMaintenance(run.lease().cluster())) {
            Subject subject = Subject.of(run);
            Optional<String> battery = batteryWarning(subject);
            keep(
                    subject,
                    run.lease().person().equals(Starter.TIMER),
                    battery.isPresent() && answer == Answer.READY ? Answer.WARNINGS : answer,
                    (run.why() + " " + battery.orElse("")).strip(),
                    run.id());
        }
    }

    /** Whether a run holds this cluster, or this site or one of its clusters. */
    boolean isInMaintenance(String name) {
        return Stream.concat(Stream.of(name), inventory.site(name).stream().flatMap(site -> site.clusters().stream()))
                .anyMatch(each -> leases.of(each).isPresent());
    }

    /**
     * Warns if the last shutdown took longer than the battery lasts. This is deliberately not a finding of the plan,
     * where it would keep a shutdown waiting for a person while the battery runs down.
     */
    private Optional<String> batteryWarning(Subject subject) {
        return inventory
                .clusterOrSite(subject.cluster())
                .filter(cluster -> cluster.stack().shutdownRunbook().equals(subject.runbook()))
                .flatMap(Cluster::battery)
                .flatMap(battery -> times.of(subject.cluster(), subject.runbook())
                        .filter(took -> took.compareTo(battery) > 0)
                        .map(took -> "The battery lasts %s, but the last shutdown took %s."
                                .formatted(Durations.exactText(battery), Durations.exactText(took))));
    }

    void startFailed(Subject subject, String why) {
        keep(subject, false, Answer.UNKNOWN, why, "");
    }

    private void keep(Subject subject, boolean byTimer, Answer answer, String reason, String runId) {
        Optional<Answer> before = readinesses.keep(subject, byTimer, answer, reason, runId, clock.instant());
        // a first result is announced only if it is bad
        if (answer != before.orElse(Answer.READY)) {
            String about = subject.node().isEmpty() ? subject.runbook() : subject.runbook() + " for " + subject.node();
            String was = before.map(earlier -> "Previously: %s. ".formatted(earlier.label()))
                    .orElse("");
            alarm.inform(
                    UUID.randomUUID().toString(),
                    runId,
                    subject.cluster(),
                    "Readiness of %s: %s".formatted(about, answer.label()),
                    (reason + " " + was).strip());
        }
    }

    /** Removes the answers that no schedule and no timer will renew. */
    void removeOrphans() {
        Set<Subject> scheduled = inventory.clustersAndSites().stream()
                .flatMap(cluster -> cluster.schedule().readiness().stream().map(entry -> Subject.of(cluster, entry)))
                .collect(Collectors.toSet());
        readinesses.subjects(false).stream()
                .filter(subject -> !scheduled.contains(subject))
                .forEach(readinesses::remove);
        readinesses.subjects(true).stream()
                .filter(subject -> !scheduled.contains(subject) && !hasStartTimer(subject.runbook()))
                .forEach(readinesses::remove);
    }

    private boolean hasStartTimer(String runbook) {
        return jobs.createJobQuery().timers().processDefinitionKey(runbook).list().stream()
                .anyMatch(timer -> timer.getProcessInstanceId() == null);
    }
}
