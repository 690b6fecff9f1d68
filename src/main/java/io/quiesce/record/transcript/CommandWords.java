package io.quiesce.record.transcript;

import io.quiesce.core.basics.DaemonThreads;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Indexes the words of command lines and outputs for the run search.
 *
 * <p>The transcript only queues the commands. One low-priority thread indexes them later, so no command is delayed. One
 * transaction stores the words and deletes the queue entry, so a killed engine loses nothing. Engines that share a
 * database share the queue.
 */
@Component
final class CommandWords implements SmartLifecycle {

    private static final int BATCH_SIZE = 20;
    private static final long PAUSE_MILLIS = 1000;
    private static final Logger log = LoggerFactory.getLogger(CommandWords.class);

    private final JdbcClient jdbc;
    private final TransactionTemplate transaction;
    private final RunWords words;
    private final ScheduledExecutorService reader = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = DaemonThreads.named("quiesce-words").newThread(task);
        thread.setPriority(Thread.MIN_PRIORITY);
        return thread;
    });
    private volatile boolean running;
    private boolean broken;

    CommandWords(JdbcClient jdbc, PlatformTransactionManager transactions) {
        this.jdbc = jdbc;
        this.transaction = new TransactionTemplate(transactions);
        this.words = new RunWords(jdbc);
    }

    private record QueuedCommand(long no, long command) {}

    /** Queues a command for indexing, in the caller's transaction. */
    static void queue(JdbcClient jdbc, long command) {
        String sql = "insert into unread_command (command_no) values (?)";
        jdbc.sql(sql).param(command).update();
    }

    private void indexAll() {
        try {
            while (running && hasQueued() && indexBatch()) {
                // the next portion
            }
            broken = false;
        } catch (DataAccessException | TransactionException away) {
            log.debug("the words of commands are read later", away);
        } catch (RuntimeException e) {
            // rethrowing would silently cancel the scheduled task
            if (!broken) {
                log.error("Commands cannot be indexed, so the search will not find new output", e);
            }
            broken = true;
        }
    }

    /** Spares an idle engine the transaction and the locking query of {@link #indexBatch}. */
    private boolean hasQueued() {
        return jdbc.sql("select min(no) is not null from unread_command")
                .query(Boolean.class)
                .single();
    }

    /** Indexes one batch of queued commands. Returns whether there may be more. */
    boolean indexBatch() {
        String sql = """
                select no, command_no as command from unread_command
                order by no fetch first %s rows only for update skip locked""".formatted(BATCH_SIZE);
        return Boolean.TRUE.equals(transaction.execute(status -> {
            List<QueuedCommand> batch = jdbc.sql(sql).query(QueuedCommand.class).list();
            if (batch.isEmpty()) {
                return false;
            }
            Map<String, Set<String>> byRun = new HashMap<>();
            batch.stream().map(QueuedCommand::command).distinct().forEach(command -> collectWords(command, byRun));
            byRun.forEach(words::save);
            jdbc.sql("delete from unread_command where no in (:read)")
                    .param("read", batch.stream().map(QueuedCommand::no).toList())
                    .update();
            return batch.size() == BATCH_SIZE;
        }));
    }

    private void collectWords(long command, Map<String, Set<String>> byRun) {
        jdbc.sql("select root_id, node, line from command where no = ?")
                .param(command)
                .query(row -> {
                    Set<String> ofRun = byRun.computeIfAbsent(row.getString("root_id"), run -> new LinkedHashSet<>());
                    ofRun.add(SearchWords.node(row.getString("node")));
                    ofRun.addAll(SearchWords.extract(row.getString("line")));
                    outputs(command).forEach(text -> ofRun.addAll(SearchWords.extract(text)));
                });
    }

    /** Leaves out the repeated lines, which are indexed with the earlier output. */
    private List<String> outputs(long command) {
        return jdbc.sql("select text, repeats from command_output where command_no = ?")
                .param(command)
                .query((row, index) ->
                        row.getObject("repeats") == null ? row.getString(1) : OutputDelta.differing(row.getString(1)))
                .list();
    }

    @Override
    public void start() {
        running = true;
        reader.scheduleWithFixedDelay(this::indexAll, PAUSE_MILLIS, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Waits for the current batch, because the database is closed next. */
    @Override
    public void stop() {
        running = false;
        reader.shutdown();
        try {
            if (!reader.awaitTermination(10, TimeUnit.SECONDS)) {
                log.warn("Commands are still being indexed; the next start resumes this");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
