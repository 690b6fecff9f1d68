package io.quiesce.openvstorage.steps;

import io.quiesce.openvstorage.PastShutdown;
import io.quiesce.openvstorage.RestartPlan.Machine;
import io.quiesce.openvstorage.ShutdownPlan;
import io.quiesce.plan.Debt;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.Drains;
import io.quiesce.transcript.Debts;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.history.HistoricProcessInstance;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Looks up the last shutdown of a cluster, and whether a restart has already undone it. */
@Component
final class LastShutdown {

    /** The end events at which the restart runbook, or a copy of it, has brought the environment back. */
    private static final List<String> BACK = List.of("End_EnvironmentIsBack", "End_EnvironmentIsBackWithOpenIssues");

    private final Records records;
    private final ApprovedPlan plans;
    private final Debts debts;
    private final ObjectProvider<HistoryService> history;

    LastShutdown(Records records, ApprovedPlan plans, Debts debts, ObjectProvider<HistoryService> history) {
        this.records = records;
        this.plans = plans;
        this.debts = debts;
        this.history = history;
    }

    Optional<PastShutdown> of(String cluster) {
        Instant broughtBack =
                lastRestart(cluster).map(run -> run.getEndTime().toInstant()).orElse(Instant.EPOCH);
        return records.toUndo(cluster, broughtBack)
                .map(kept -> new PastShutdown(
                        kept.run(),
                        started(kept.run())
                                .map(run -> run.getStartTime().toInstant())
                                .orElse(kept.at()),
                        started(kept.run()).map(LastShutdown::person).orElse(""),
                        kept.record().roles(),
                        kept.record().stopped().stream()
                                .map(ShutdownRecord.Stopped::node)
                                .toList(),
                        kept.record().machines().stream()
                                .map(machine -> new Machine(machine.node(), machine.name()))
                                .toList(),
                        kept.record().known(),
                        unflushed(kept.run())));
    }

    /** Returns the volumes that the run did not flush, including those that a person left out at the start. */
    private List<String> unflushed(String rootId) {
        Optional<ShutdownPlan> plan = plans.made(rootId, SurveyedPlan.class).map(SurveyedPlan::plan);
        Map<String, String> disks = plan.map(ShutdownPlan::disks).orElse(Map.of());
        Stream<String> owed = debts.of(List.of(rootId)).getOrDefault(rootId, List.of()).stream()
                .filter(debt -> debt.kind() == Debt.Kind.UNFLUSHED)
                .flatMap(debt -> debt.things().stream())
                // debts stored by earlier releases hold only the volume key, without the disk name
                .map(volume -> disks.getOrDefault(volume, volume));
        return Stream.concat(plan.stream().flatMap(made -> made.disksLeftOut().stream()), owed)
                .toList();
    }

    /** Describes the last restart that brought the environment back; empty if none began after this shutdown. */
    Optional<String> usedBy(String cluster, PastShutdown before) {
        return lastRestart(cluster)
                .filter(run -> run.getStartTime().toInstant().isAfter(before.at()))
                .map(run -> "a restart of %s that ended at %s"
                        .formatted(person(run), Drains.moment(run.getEndTime().toInstant())));
    }

    /** The last run that brought the environment back. */
    Optional<HistoricProcessInstance> lastRestart(String cluster) {
        return BACK.stream()
                .flatMap(end -> history
                        .getObject()
                        .createHistoricProcessInstanceQuery()
                        .processInstanceBusinessKey(cluster)
                        .variableValueEquals("outcome", end)
                        .list()
                        .stream())
                .max(Comparator.comparing(HistoricProcessInstance::getEndTime));
    }

    private Optional<HistoricProcessInstance> started(String rootId) {
        return Optional.ofNullable(history.getObject()
                .createHistoricProcessInstanceQuery()
                .processInstanceId(rootId)
                .singleResult());
    }

    private static String person(HistoricProcessInstance run) {
        return run.getStartUserId() == null ? "" : run.getStartUserId();
    }

    /** Describes the shutdown for the text of a plan. */
    static String words(PastShutdown before) {
        String what = before.isOfServers() && !before.isBrokenOffEarly()
                ? "the stop of %s, ".formatted(String.join(", ", before.stopped()))
                : "the shutdown of ";
        return what
                + Drains.moment(before.at())
                + (before.person().isEmpty() ? "" : " by " + before.person())
                + (before.isBrokenOffEarly() ? ", which was broken off" : "");
    }
}
