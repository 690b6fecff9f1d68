package io.quiesce.runbooks;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.transcript.RecordedAbort;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.runbooks.release.StoredFaults;
import io.quiesce.runbooks.release.StoredRunbooks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.camunda.bpm.engine.BadUserRequestException;
import org.camunda.bpm.engine.OptimisticLockingException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Ends the runs that this release cannot continue, before any step works. Their clean-up sends nothing to the hosts.
 *
 * <p>A release that changes fingerprints or the stored state of steps sets {@code run.is_outdated} in a migration. One
 * that stops reading something in a diagram refuses it under the rule {@code outdated-form}.
 */
@Component
public final class OutdatedRuns {

    private static final Logger log = LoggerFactory.getLogger(OutdatedRuns.class);

    private final JdbcClient jdbc;
    private final StoredRunbooks runbooks;
    private final UndrawnAbort abort;
    private final OpenChanges changes;
    private final Transcript transcript;
    private final TransactionTemplate transaction;

    private record ActiveRun(
            String id, @Nullable String parentId, String definitionId, String cluster, boolean isOutdated) {}

    OutdatedRuns(
            JdbcClient jdbc,
            StoredRunbooks runbooks,
            UndrawnAbort abort,
            OpenChanges changes,
            Transcript transcript,
            TransactionTemplate transaction) {
        this.jdbc = jdbc;
        this.runbooks = runbooks;
        this.abort = abort;
        this.changes = changes;
        this.transcript = transcript;
        this.transaction = transaction;
    }

    /** Steps begin only at the later {@code ApplicationReadyEvent}. */
    @EventListener(ApplicationStartedEvent.class)
    public void endAll() {
        String sql = """
                select id, parent_id, definition_id, cluster, is_outdated from run
                where state = 'running' order by started_at""";
        List<ActiveRun> active = jdbc.sql(sql).query(ActiveRun.class).list();
        Map<String, String> causes = new HashMap<>();
        active.forEach(run -> findCause(run, causes.keySet()).ifPresent(why -> causes.put(run.id(), why)));
        try {
            // all at once, or the clean-up of a series could abort its turn in the usual way
            transaction.executeWithoutResult(status -> active.forEach(
                    run -> Optional.ofNullable(causes.get(run.id())).ifPresent(why -> end(run, why))));
        } catch (DuplicateKeyException | BadUserRequestException | OptimisticLockingException e) {
            log.info("another engine is ending the outdated runs: {}", e.toString());
        }
    }

    private Optional<String> findCause(ActiveRun run, Set<String> ended) {
        if (run.isOutdated()) {
            return Optional.of("its plan is too old for this release");
        }
        if (ended.contains(run.parentId())) {
            return Optional.of("its series cannot go on");
        }
        return runbooks.findFaults(run.definitionId())
                .filter(StoredFaults::isOutdated)
                .map(faults -> "its diagram breaks the rule outdated-form");
    }

    private void end(ActiveRun run, String why) {
        int open = changes.findByCluster(run.cluster()).size();
        String reason =
                open == 0 ? why : "%s, and %s had yet to be undone".formatted(why, Naming.counted(open, "change"));
        abort.abort(run.id(), new RecordedAbort(Starter.UPGRADE, reason));
        transcript.note(run.id(), "The upgrade has ended the run without touching the hosts: %s.".formatted(reason));
        log.warn("The upgrade ends the run {} on {}: {}", run.id(), run.cluster(), reason);
    }
}
