package io.quiesce.web.control;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.core.database.SqlClient;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.seal.Seals;
import io.quiesce.record.transcript.NeededRuns;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.runbooks.deploy.DeletedHistory;
import io.quiesce.web.history.LastRuns;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.history.HistoricProcessInstance;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Removes runs that ended long ago, if a setting asks for it. Always removes all but the latest routine runs.
 *
 * <p>One transaction removes both the engine's history and our evidence, so a run is never half visible. A removal by
 * age is sealed first; that of a surplus routine run is neither sealed nor audited. These runs stay, however old they
 * are:
 *
 * <ul>
 *   <li>one that is active, holds its cluster, still has work to do, or belongs to an active series;
 *   <li>one whose records a later run reads, see {@link NeededRuns};
 *   <li>the one that determines a cluster's state on the front page, see {@link LastRuns}.
 * </ul>
 */
@Component
final class OldRuns {

    /** The tables that hold a run's evidence by root id. Tables that others refer to come last. */
    static final List<String> EVIDENCE = List.of(
            "run_word",
            "held_run",
            "sample",
            "decision",
            "path",
            "note",
            "plan",
            "memo",
            "series_turn",
            "series",
            "node_reboot",
            "bug_report_log",
            "bug_report",
            "aborted_run",
            "deleted_history",
            "object_list",
            "step_result",
            "debt",
            "caution",
            "open_change",
            "state_after",
            "point_of_no_return",
            "power_before",
            "notice",
            "matter",
            "power_failure_question",
            "yielding_run",
            "left_out_host",
            "waiting_run",
            "power_failure_run",
            "followed_job",
            "command",
            "work",
            "read_only_run");

    private static final String OF_COMMANDS = "command_no in (select no from command where root_id = ?)";

    /** Spares the machine last approved for each node, because the next plan compares the node with it. */
    private static final String OUTDATED_MACHINES = """
            root_id = ? and (approved_at is null or exists (
                select 1 from machine later
                where later.cluster = machine.cluster and later.node = machine.node
                  and later.approved_at > machine.approved_at))""";

    /** A script is stored just before the command that refers to it, so a recently used one is spared. */
    private static final String UNUSED_SCRIPTS =
            "used_at < ? and not exists (select 1 from command c where c.script_sha256 = script_text.sha256)";

    /** The batch size. The next scheduled pass removes more runs. */
    private static final int BATCH_SIZE = 500;

    /** How many routine runs of one runbook on one cluster are kept. */
    static final int ROUTINE_KEPT = 5;

    private static final Logger log = LoggerFactory.getLogger(OldRuns.class);

    private final RunsSettings settings;
    private final List<NeededRuns> needed;
    private final LastRuns lastRuns;
    private final HistoryService history;
    private final SqlClient database;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final Seals seals;
    private final ReadOnlyRuns readOnly;
    private final AuditLog audit;
    private final DeletedHistory deleted;

    OldRuns(
            RunsSettings settings,
            List<NeededRuns> needed,
            LastRuns lastRuns,
            HistoryService history,
            JdbcClient jdbc,
            PlatformTransactionManager transactions,
            Clock clock,
            Seals seals,
            ReadOnlyRuns readOnly,
            AuditLog audit,
            DeletedHistory deleted) {
        this.settings = settings;
        this.needed = needed;
        this.lastRuns = lastRuns;
        this.history = history;
        this.database = new SqlClient(jdbc);
        this.transaction = new TransactionTemplate(transactions);
        this.clock = clock;
        this.seals = seals;
        this.readOnly = readOnly;
        this.audit = audit;
        this.deleted = deleted;
    }

    @Scheduled(initialDelay = 60_000, fixedDelay = 3_600_000)
    void poll() {
        Duration keepFor = settings.keepFor();
        if (keepFor == null) {
            return;
        }
        unlessDatabaseIsAway(() -> {
            int removed = remove(Instant.now(clock).minus(keepFor));
            if (removed > 0) {
                log.info("{} runs were removed that ended more than {} days ago", removed, keepFor.toDays());
            }
        });
    }

    @Scheduled(initialDelay = 60_000, fixedDelay = 60_000)
    void pollRoutine() {
        unlessDatabaseIsAway(this::removeSurplus);
    }

    private static void unlessDatabaseIsAway(Runnable removal) {
        try {
            removal.run();
        } catch (RuntimeException e) {
            // the package work already logs a database outage, once
            if (DatabaseTrouble.explain(e).isEmpty()) {
                throw e;
            }
        }
    }

    /**
     * Removes the runs that ended before the given time, the oldest first, and the refused attempts before it.
     *
     * @return the number of runs removed
     */
    int remove(Instant before) {
        Set<String> stay = lastRuns.ids();
        stay.addAll(neededRuns());
        List<String> old = candidates(before, BATCH_SIZE + stay.size()).stream()
                .filter(run -> !stay.contains(run) && !isInUse(run))
                .toList();
        // first, so that no kill leaves a removal without a seal
        seals.sealRemoval(old);
        int removed = remove(old, stay);
        delete("refused_attempt", "refused_at < ?", before);
        return removed;
    }

    /** Removes the routine runs that later ones have replaced, and the scripts that no stored run has sent. */
    void removeSurplus() {
        List<String> surplus = readOnly.findSurplus(ROUTINE_KEPT);
        if (!surplus.isEmpty()) {
            remove(surplus, neededRuns());
        }
        delete("script_text", UNUSED_SCRIPTS, Instant.now(clock).minus(Duration.ofDays(1)));
    }

    private Set<String> neededRuns() {
        return needed.stream().flatMap(runs -> runs.neededRunIds().stream()).collect(Collectors.toSet());
    }

    private int remove(List<String> candidates, Set<String> stay) {
        int removed = 0;
        for (String run : candidates) {
            if (!stay.contains(run) && Boolean.TRUE.equals(transaction.execute(status -> remove(run)))) {
                removed++;
            }
        }
        return removed;
    }

    private List<String> candidates(Instant before, int limit) {
        List<String> candidates = new ArrayList<>(database.sql(
                        "select id from run where ended_at <= ? order by ended_at fetch first %d rows only"
                                .formatted(limit),
                        before)
                .list(String.class));
        // the history alone may have been deleted with a deployment
        candidates.addAll(database.sql("""
                        select w.root_id from work w
                        where not exists (select 1 from run r where r.id = w.root_id)
                        group by w.root_id
                        having max(w.created_at) < ?
                        fetch first %d rows only""".formatted(limit), before).list(String.class));
        return candidates;
    }

    /** Removes a run completely. Returns false if it still has a cluster lock, an execution or unfinished work. */
    private boolean remove(String run) {
        // waits for another engine that is removing the same run
        database.sql("select id from run where id = ? for update", run).optional(String.class);
        if (isInUse(run)) {
            return false;
        }
        List<String> instances = history.createHistoricProcessInstanceQuery().rootProcessInstanceId(run).list().stream()
                .map(HistoricProcessInstance::getId)
                .toList();
        if (!instances.isEmpty()) {
            history.deleteHistoricProcessInstancesBulk(instances);
        }
        deleted.removeOperationLog(run);
        delete("command_output", OF_COMMANDS, run);
        delete("unread_command", OF_COMMANDS, run);
        boolean routine = readOnly.find(run).filter(ReadOnlyRun::routine).isPresent();
        int rows = EVIDENCE.stream()
                .mapToInt(table -> delete(table, "root_id = ?", run))
                .sum();
        // another engine may just have removed it
        if (!routine && rows + instances.size() > 0) {
            audit.record(AuditEvent.of(AuditKind.RUN_REMOVED, Starter.QUIESCE, "Removed the record of an old run")
                    .withRun(run));
        }
        // its plan-only children become routine runs like any other, which are removed soon
        delete("child_run", "parent_id = ?", run);
        database.update("update run set parent_id = null, is_turn = false where parent_id = ?", run);
        delete("machine", OUTDATED_MACHINES, run);
        return true;
    }

    private boolean isInUse(String run) {
        String uses = """
                select (select count(*) from lease where root_id = :run)
                     + (select count(*) from run r join run parent on parent.id = r.parent_id
                        where r.id = :run and parent.ended_at is null)
                    + (select count(*) from run where id = :run and ended_at is null)
                     + (select count(*) from work where root_id = :run
                        and state in ('QUEUED', 'RUNNING', 'ENDED', 'STUCK'))""";
        return database.sql(uses).param("run", run).single(Long.class) > 0;
    }

    private int delete(String table, String condition, Object value) {
        return database.update("delete from " + table + " where " + condition, value);
    }
}
