package io.quiesce.run.lock;

import io.quiesce.record.transcript.Transcript;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Extends a cluster lock to the machine identities behind the cluster's addresses, so that no other run reaches the
 * same host under another name. The primary key decides a race between engines, and the rows are deleted with the
 * cluster lock. Thread-safe; call it outside a transaction.
 */
@Component
public final class MachineLocks {

    private static final int MAX_TRIES = 3;

    private final JdbcClient jdbc;
    private final TransactionTemplate transaction;
    private final ClusterLocks locks;
    private final Transcript transcript;

    MachineLocks(JdbcClient jdbc, PlatformTransactionManager transactions, ClusterLocks locks, Transcript transcript) {
        this.jdbc = jdbc;
        this.transaction = new TransactionTemplate(transactions);
        this.locks = locks;
        this.transcript = transcript;
    }

    /** Clones share their machine id, so the name counts too. A machine without an id is known by its boot id. */
    private record Key(String id, String name) {

        static Key of(SeenMachine seen) {
            NodeMachine machine = seen.machine();
            return new Key(machine.id().isEmpty() ? seen.bootId() : machine.id(), machine.name());
        }
    }

    /**
     * Locks all of these machines for a run, or none of them. A run that works without the cluster lock locks none, and
     * is never refused. A machine with neither a machine id nor a boot id is skipped.
     *
     * @return for each node whose machine another run holds, a sentence that names that run; empty on success
     */
    public Map<String, String> take(String runId, Collection<SeenMachine> machines) {
        if (worksWithoutLock(runId)) {
            return Map.of();
        }
        for (int tried = 1; ; tried++) {
            try {
                return tryToTake(runId, machines);
            } catch (DuplicateKeyException raced) {
                if (tried == MAX_TRIES) {
                    throw raced;
                }
            }
        }
    }

    private boolean worksWithoutLock(String runId) {
        String sql = """
                select (select count(*) from read_only_run where root_id = :run)
                    + (select count(*) from waiting_run where root_id = :run and not has_lock)""";
        return jdbc.sql(sql).param("run", runId).query(Long.class).single() > 0;
    }

    private Map<String, String> tryToTake(String runId, Collection<SeenMachine> machines) {
        Map<String, String> refusals = new TreeMap<>();
        Set<String> ours = withLender(runId);
        // two runs that insert in the same order cannot deadlock
        Set<Key> free = new TreeSet<>(Comparator.comparing(Key::id).thenComparing(Key::name));
        for (SeenMachine seen : machines) {
            Key key = Key.of(seen);
            Optional<String> holder = holder(key);
            if (!key.id().isEmpty() && holder.filter(ours::contains).isEmpty()) {
                holder.flatMap(this::refusalOrRelease)
                        .ifPresentOrElse(refusal -> refusals.put(seen.node(), refusal), () -> free.add(key));
            }
        }
        if (refusals.isEmpty() && !free.isEmpty()) {
            transaction.executeWithoutResult(status -> transcript.write(() -> free.forEach(key -> lock(key, runId))));
        }
        return refusals;
    }

    /** A child borrows the machines of its parent with the cluster. */
    private Set<String> withLender(String runId) {
        Set<String> runs = new HashSet<>(Set.of(runId));
        runs.addAll(jdbc.sql("select lender from lease where root_id = ? and lender is not null")
                .param(runId)
                .query(String.class)
                .set());
        return runs;
    }

    private Optional<String> holder(Key key) {
        return jdbc.sql("select root_id from machine_lock where machine_id = ? and host_name = ?")
                .params(key.id(), key.name())
                .query(String.class)
                .optional();
    }

    /** Frees the machines of a holder that no longer exists. */
    private Optional<String> refusalOrRelease(String holder) {
        Optional<String> refusal =
                locks.findHeldByRun(holder).flatMap(locks::refusalBy).map(ClusterLockedException::getMessage);
        if (refusal.isEmpty()) {
            transcript.write(() -> jdbc.sql("delete from machine_lock where root_id = ?")
                    .param(holder)
                    .update());
        }
        return refusal;
    }

    private void lock(Key key, String runId) {
        String sql = """
                insert into machine_lock (machine_id, host_name, root_id)
                select ?, ?, root_id from lease where root_id = ?""";
        jdbc.sql(sql).params(key.id(), key.name(), runId).update();
    }
}
