package io.quiesce.run.execution;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.database.SqlClient;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.run.step.Failure;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the step behind the failure that a task shows. The stored outcome counts, as people can write variables. */
@Component
public final class StepFailures {

    private static final String UNRESOLVED = """
            select w.bean, w.outcome, w.created_at, w.ended_at from work w
            where w.root_id = ? and w.state = 'CLOSED' and w.outcome like '%"failure":{%'
              and not exists (
                select 1 from work later
                where later.root_id = w.root_id and later.instance_id = w.instance_id and later.step = w.step
                  and later.created_at > w.ended_at)
            order by w.ended_at desc""";

    private final SqlClient database;

    private record FailedWork(String bean, String outcome, Instant createdAt, Instant endedAt) {}

    StepFailures(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /**
     * Returns what a decision about this failure applies to; empty if no step of the run failed like this, or if the
     * step has run again since.
     *
     * @param shown the variable {@code failure}
     */
    public Optional<DecisionScope> findScope(String runId, JsonNode shown) {
        for (FailedWork work : database.sql(UNRESOLVED, runId).list(FailedWork.class)) {
            Failure failure = StoredOutcome.read(work.outcome()).failure();
            if (failure != null && isShown(failure, shown)) {
                return Optional.of(
                        new DecisionScope(work.bean(), Set.copyOf(failure.objects()), Set.copyOf(failure.unclear())));
            }
        }
        return Optional.empty();
    }

    /** A step that has failed, and when its last try began and ended. */
    public record FailedStep(String runId, String bean, Instant since, Instant until, Failure failure) {}

    /** Returns the run's latest failure, unless its step has run again since. */
    public Optional<FailedStep> findLatest(String runId) {
        return unresolved(runId).findFirst();
    }

    /** Returns the failure after which the run has returned its nodes to service. */
    public Optional<Failure> findReturn(String runId) {
        return unresolved(runId)
                .map(FailedStep::failure)
                .filter(Failure::leadsToReturn)
                .findFirst();
    }

    private Stream<FailedStep> unresolved(String runId) {
        return database.sql(UNRESOLVED, runId).list(FailedWork.class).stream()
                .flatMap(work -> Stream.ofNullable(
                                StoredOutcome.read(work.outcome()).failure())
                        .map(failure -> new FailedStep(runId, work.bean(), work.createdAt(), work.endedAt(), failure)));
    }

    /** Compares field by field, because an older variable lacks the newer fields. */
    private static boolean isShown(Failure failure, JsonNode shown) {
        JsonNode stored = Json.treeOf(failure);
        return shown.has("objects")
                && shown.properties().stream()
                        .filter(field -> !FailureWords.FIELDS.contains(field.getKey()))
                        .allMatch(field -> field.getValue().equals(stored.get(field.getKey())));
    }
}
