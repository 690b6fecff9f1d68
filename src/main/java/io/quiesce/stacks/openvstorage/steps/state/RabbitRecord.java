package io.quiesce.stacks.openvstorage.steps.state;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.run.lock.Memo;
import io.quiesce.stacks.openvstorage.node.Repair;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The progress of a restart in starting RabbitMQ.
 *
 * @param since when the phase began, a broker was last started, or a person last chose "retry"
 * @param due the repairs that the last check calls for
 * @param tried one entry per repair attempt; cleared by "retry" and by a forced boot
 * @param force the master that the form showed as the target of a forced boot; empty if there is no target
 */
public record RabbitRecord(Optional<Instant> since, List<Repair> due, List<Repair> tried, String force) {

    public static final RabbitRecord EMPTY = new RabbitRecord(Optional.empty(), List.of(), List.of(), "");

    public static final Memo<RabbitRecord> MEMO = new Memo<>("rabbit", new TypeReference<>() {}, EMPTY);

    public RabbitRecord {
        due = List.copyOf(due);
        tried = List.copyOf(tried);
    }

    /** Returns the time since the last action. */
    public Duration quietTime(Instant now) {
        return since.map(moment -> Duration.between(moment, now)).orElse(Duration.ZERO);
    }

    public RabbitRecord begunAt(Instant moment) {
        return since.isPresent() ? this : new RabbitRecord(Optional.of(moment), due, tried, force);
    }

    public RabbitRecord afterCheck(List<Repair> calledFor, String forced) {
        return new RabbitRecord(since, calledFor, tried, forced);
    }

    public RabbitRecord withTried(List<Repair> batch, Instant moment) {
        List<Repair> all = new ArrayList<>(tried);
        all.addAll(batch);
        return new RabbitRecord(Optional.of(moment), List.of(), all, force);
    }

    /** Forgets all attempts after a person's decision, so that every repair may be tried again. */
    public RabbitRecord resetAt(Instant moment) {
        return new RabbitRecord(Optional.of(moment), List.of(), List.of(), force);
    }
}
