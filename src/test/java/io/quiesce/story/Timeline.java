package io.quiesce.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.seal.chain.Stamp;
import io.quiesce.record.transcript.ManualWords;
import io.quiesce.run.execution.Downtimes;
import io.quiesce.run.execution.ManualWork;
import io.quiesce.scenario.MovableClock;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.commons.codec.digest.DigestUtils;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.impl.jobexecutor.JobExecutor;
import org.camunda.bpm.engine.impl.util.ClockUtil;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * Drives the engine from the test's thread, and skips the time in which it would only wait.
 *
 * <p>The job executor and the timers of the steps are off. A run therefore stands still between two calls, and a test
 * can change its hosts without a race.
 */
public final class Timeline {

    /** A run that has not reached the awaited state after this much simulated time never will. */
    private static final Duration HORIZON = Duration.ofHours(2);

    private static final Duration MAX_STRIDE = Duration.ofMinutes(4);

    /** The real time after which a step counts as hung. It allows for a busy machine. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Duration POLL = Duration.ofMillis(1);

    /** The database is asked after this many polls, even if a thread still has a step. */
    private static final int POLLS_PER_QUERY = 50;

    private final ManagementService jobs;
    private final ManualWork steps;
    private final ManualWords words;
    private final JdbcClient jdbc;
    private final MovableClock clock;
    private final Wordings wordings;
    private final Downtimes downtimes;
    private final Object sealFolder;

    private final Map<String, Runnable> beforeTask = new HashMap<>();

    private long jobsLeft = Long.MAX_VALUE;

    /** A run has used up the jobs that {@link #limitJobs} allows. */
    public static final class GoesRound extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** A timer or a postponed step. Each round of a loop has the same name. */
    private record Wait(String name, Instant until) {}

    public Timeline(ApplicationContext beans) {
        beans.getBean(JobExecutor.class).shutdown();
        this.steps = new ManualWork(beans);
        this.words = new ManualWords(beans);
        this.jobs = beans.getBean(ManagementService.class);
        this.jdbc = beans.getBean(JdbcClient.class);
        this.clock = beans.getBean(MovableClock.class);
        this.wordings = new Wordings(beans, this::runWhatIsDue);
        this.downtimes = beans.getBean(Downtimes.class);
        this.sealFolder = beans.getBean("sealFolder");
        // without its heartbeat, an engine that has waited for its next test would look as if it had been away
        jdbc.sql("update last_work set worked_at = current_timestamp").update();
    }

    /** Puts the database behind the seal's file, as if a backup of this moment had been restored. */
    public void restoreBackup() {
        Path head = Objects.requireNonNull(ReflectionTestUtils.invokeMethod(sealFolder, "headFile"));
        ReflectionTestUtils.invokeMethod(
                sealFolder,
                "saveHead",
                new Stamp(Integer.MAX_VALUE, clock.instant(), DigestUtils.sha256Hex(clock.instant() + "")));
        beAway(Duration.ofMinutes(1));
        // as the manual says
        assertThat(head.toFile().delete()).isTrue();
    }

    /** Skips a time in which no engine works. */
    public void beAway(Duration time) {
        jdbc.sql("update last_work set worked_at = dateadd(second, ?, current_timestamp)")
                .param(-time.toSeconds())
                .update();
        clock.putForward(time);
        downtimes.catchUp();
    }

    /**
     * Lets time pass until the condition holds, and returns whether it does. Each round of a polling loop skips at least
     * twice as much as the one before, so a timeout of ten minutes costs ten probes.
     */
    public boolean runUntil(BooleanSupplier condition) {
        return runUntil(condition, MAX_STRIDE);
    }

    /** @param maxStride the most by which a repeated wait is lengthened. It also delays the waits of other runs */
    public boolean runUntil(BooleanSupplier condition, Duration maxStride) {
        Instant horizon = clock.instant().plus(HORIZON);
        Map<String, Duration> strides = new HashMap<>();
        for (runWhatIsDue(); !condition.getAsBoolean(); runWhatIsDue()) {
            // the condition, or the real timer for power failures, may just have aborted or started a run
            boolean hasWork = stepsAreBusy() || nextJob().isPresent();
            Optional<Wait> next = waits().stream().min(Comparator.comparing(Wait::until));
            if ((next.isEmpty() && !hasWork) || clock.instant().isAfter(horizon)) {
                return false;
            }
            if (hasWork) {
                continue;
            }
            Duration twice =
                    strides.getOrDefault(next.get().name(), Duration.ZERO).multipliedBy(2);
            Duration left =
                    Duration.between(clock.instant(), next.get().until()).plusMillis(1);
            Duration stride = Collections.max(List.of(left, Collections.min(List.of(twice, maxStride))));
            strides.put(next.get().name(), stride);
            clock.putForward(stride);
        }
        wordings.collect();
        return true;
    }

    /** Does something once, just before the next visit of a task. */
    public void before(String task, Runnable action) {
        beforeTask.put(task, action);
    }

    /** For a diagram that may go round without a pause. The limit is lifted when it is reached. */
    public void limitJobs(int jobs) {
        jobsLeft = jobs;
    }

    /** Moves the clock in one jump, and runs what has become due. */
    public void pass(Duration time) {
        runWhatIsDue();
        clock.putForward(time);
        runWhatIsDue();
    }

    /** Runs jobs and steps until all that remain wait for a time or a person. */
    public void runWhatIsDue() {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        do {
            while (stepsAreBusy()) {
                assertThat(deadline - System.nanoTime())
                        .as("nanoseconds left for the steps")
                        .isPositive();
                awaitThreads();
            }
            clock.tick();
        } while (runNextJob());
    }

    /** Lets the run search find the nodes and the words of the commands that were sent so far. */
    public void indexCommands() {
        words.indexAll();
    }

    private void awaitThreads() {
        int polls = 0;
        do {
            LockSupport.parkNanos(POLL.toNanos());
        } while (steps.isInFlight() && ++polls < POLLS_PER_QUERY);
    }

    private boolean stepsAreBusy() {
        // a thread may have a step that was cancelled, or whose time the column has rounded up
        boolean wasInFlight = steps.isInFlight();
        List<String> states = jdbc.sql(
                        "select state from work where state in ('QUEUED', 'RUNNING', 'ENDED') and (state <> 'QUEUED' or due_at <= ?)")
                .param(OffsetDateTime.now(clock))
                .query(String.class)
                .list();
        // a step whose engine has died in the simulation is running, but in no thread
        if (!states.isEmpty() && (states.stream().allMatch("QUEUED"::equals) || !steps.isInFlight())) {
            steps.startWhatIsDue();
        }
        return wasInFlight || !states.isEmpty() || steps.isInFlight();
    }

    private boolean runNextJob() {
        Optional<String> next = nextJob();
        if (next.isPresent() && jobsLeft-- == 0) {
            throw new GoesRound();
        }
        next.filter(any -> !beforeTask.isEmpty())
                .map(job -> jdbc.sql(
                                "select d.act_id_ from act_ru_job j join act_ru_jobdef d on d.id_ = j.job_def_id_ where j.id_ = ?")
                        .param(job)
                        .query(String.class)
                        .single())
                .map(beforeTask::remove)
                .ifPresent(Runnable::run);
        next.ifPresent(jobs::executeJob);
        return next.isPresent();
    }

    /** A job without a due date continues a token, which comes before any timer. */
    private Optional<String> nextJob() {
        return jdbc.sql("""
                        select ID_ from ACT_RU_JOB where RETRIES_ > 0 and (DUEDATE_ is null or DUEDATE_ <= ?)
                        order by DUEDATE_ nulls first, ID_ limit 1""")
                .param(new Timestamp(ClockUtil.getCurrentTime().getTime()))
                .query(String.class)
                .optional();
    }

    private List<Wait> waits() {
        List<Wait> waits = new ArrayList<>(jdbc.sql("select id, due_at from work where state = 'QUEUED'")
                .query((row, index) -> new Wait(
                        row.getString(1), row.getObject(2, OffsetDateTime.class).toInstant()))
                .list());
        jobs.createJobQuery().timers().list().stream()
                .filter(timer -> timer.getProcessInstanceId() != null)
                .forEach(timer -> waits.add(new Wait(
                        timer.getProcessInstanceId() + timer.getJobDefinitionId(),
                        timer.getDuedate().toInstant())));
        return waits;
    }
}
