package io.quiesce.work;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.command.CommandRunner;
import io.quiesce.command.FanOut;
import io.quiesce.command.Target;
import io.quiesce.transcript.Origin;
import io.quiesce.transcript.Recorded;
import io.quiesce.transcript.Superseded;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.WorkItem.State;
import io.quiesce.work.WorkRows.Turn;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.impl.cfg.TransactionState;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.identity.Authentication;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.persistence.entity.HistoricProcessInstanceEntity;
import org.camunda.bpm.engine.impl.pvm.delegate.ActivityExecution;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Runs steps outside Camunda. No transaction, database connection, job lock or engine thread is held while a host
 * works. Thread-safe.
 *
 * <p>{@link #begin} inserts a row in Camunda's transaction. After the commit, a worker thread claims the row, runs the
 * step and stores the outcome. Then {@link Tokens} moves the token. A dead engine's work is taken over after {@link
 * WorkSettings#takeOver}. This engine resumes its own work at once after a restart.
 */
@Component
public final class Work implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(Work.class);
    private static final Duration LOOK = Duration.ofMillis(500);
    private static final int DUE_AT_ONCE = 200;
    /** A shorter wait for a free thread is not reported. */
    private static final Duration UNNOTICED = Duration.ofSeconds(2);
    /** How long a stopping engine waits for its interrupted threads. */
    private static final Duration FAREWELL = Duration.ofSeconds(3);
    /** The age at which a finished step's files are swept from hosts. A live engine removes its own far sooner. */
    private static final Duration REMOVED_BY_THEN = Duration.ofMinutes(3);

    private final WorkRows rows;
    private final WorkSettings settings;
    private final Tokens tokens;
    private final Transcript transcript;
    private final CommandRunner wire;
    private final FanOut everywhere;
    private final BeanFactory beans;
    private final ObjectProvider<IdentityService> identity;
    private final ObjectMapper json;
    private final Clock clock;
    private final Presence presence;
    private final JobLocks jobLocks;
    private final StepCatalogue catalogue;
    private final KnownRuns known;
    private final ActGuard guard;
    private final ApplicationEventPublisher events;

    private final ExecutorService threads;
    private final ScheduledExecutorService alarm;
    private final Map<String, Flight> flights = new ConcurrentHashMap<>();

    private volatile boolean ready;
    private volatile boolean stopping;
    private volatile @Nullable Instant away;
    /** The last database error of each periodic task. An entry is removed when its task succeeds again. */
    private final Map<Asker, String> databaseTroubles = new ConcurrentHashMap<>();

    Work(
            WorkRows rows,
            WorkSettings settings,
            Tokens tokens,
            Transcript transcript,
            CommandRunner wire,
            @Qualifier("everywhere") FanOut everywhere,
            BeanFactory beans,
            ObjectProvider<IdentityService> identity,
            ObjectMapper json,
            Clock clock,
            Presence presence,
            JobLocks jobLocks,
            StepCatalogue catalogue,
            KnownRuns known,
            ActGuard guard,
            ApplicationEventPublisher events) {
        this.rows = rows;
        this.settings = settings;
        this.tokens = tokens;
        this.transcript = transcript;
        this.wire = wire;
        this.everywhere = everywhere;
        this.beans = beans;
        this.identity = identity;
        this.json = json;
        this.clock = clock;
        this.presence = presence;
        this.jobLocks = jobLocks;
        this.catalogue = catalogue;
        this.known = known;
        this.guard = guard;
        this.events = events;
        this.threads = Executors.newFixedThreadPool(settings.steps(), named("work-"));
        // a thread each for the heartbeat, which must never wait, the name guard, which may block, and the poll
        this.alarm = Executors.newScheduledThreadPool(3, named("work-alarm-"));
    }

    private static ThreadFactory named(String prefix) {
        AtomicInteger number = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, prefix + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Returns the Camunda behaviour for a service task whose delegate is the named step. */
    public StepBehavior behavior(String bean) {
        return new StepBehavior(bean, catalogue.literals(bean), catalogue.ofCall(bean), this, json);
    }

    /** Queues a piece of work in Camunda's transaction. The work starts after the commit. */
    void begin(ActivityExecution execution, String bean, Map<String, String> inputs) {
        begin((ExecutionEntity) execution, execution.getActivityInstanceId(), bean, inputs);
    }

    /**
     * Queues work that runs while a user task is open, and moves no token. The work must check for itself whether the
     * task has been answered.
     *
     * @param question the execution that waits at the user task
     */
    public void beginBeside(ExecutionEntity question, String bean, Map<String, String> inputs) {
        begin(question, null, bean, inputs);
    }

    private void begin(
            ExecutionEntity entity, @Nullable String activityInstanceId, String bean, Map<String, String> inputs) {
        String rootId = entity.getRootProcessInstanceId();
        WorkItem item = new WorkItem(
                UUID.randomUUID().toString(),
                rootId,
                entity.getProcessInstanceId(),
                activityInstanceId,
                entity.getProcessDefinition().getKey(),
                entity.getActivityId(),
                bean,
                person(rootId),
                inputs,
                State.QUEUED,
                0,
                0,
                Instant.now(clock),
                null);
        rows.insert(item);
        afterCommit(() -> submit(item.id()));
    }

    /**
     * Queues work that belongs to a run but not to its diagram, such as the clean-up after a deletion. Does nothing if
     * the run already has such work open for this bean.
     *
     * @param bean the step to run
     */
    public void beginBeside(String rootId, String runbook, String bean, String person) {
        if (rows.openForRun(rootId, bean)) {
            return;
        }
        WorkItem item = new WorkItem(
                UUID.randomUUID().toString(),
                rootId,
                rootId,
                null,
                runbook,
                bean,
                bean,
                person,
                Map.of(),
                State.QUEUED,
                0,
                0,
                Instant.now(clock),
                null);
        rows.insert(item);
        if (Context.getCommandContext() != null) {
            afterCommit(() -> submit(item.id()));
        }
    }

    /** Cancels the work that ran alongside a user task. Its thread is interrupted after the commit. */
    public void endBeside(ExecutionEntity question, String bean) {
        rows.openBeside(question.getProcessInstanceId(), question.getActivityId(), bean)
                .forEach(this::callOff);
    }

    private void callOff(String id) {
        rows.cancel(id);
        afterCommit(() -> cancel(id));
    }

    /** Returns the database problem that holds up all runs; empty if this engine knows of none. */
    public Optional<String> trouble() {
        return databaseTroubles.values().stream().findFirst();
    }

    /** Whether a step of the run is overdue because all worker threads of this engine are busy. */
    public boolean waitsForTurn(String rootId) {
        return flights.size() > settings.steps() && rows.isDueFor(rootId, UNNOTICED);
    }

    /** Whether the run has unfinished work for this bean outside its diagram. */
    public boolean isOpenBeside(String rootId, String bean) {
        return rows.openForRun(rootId, bean);
    }

    /** Cancels the unfinished work of a task that the token is leaving. Its thread is interrupted after the commit. */
    public void left(String activityInstanceId) {
        rows.openOf(activityInstanceId).ifPresent(this::callOff);
    }

    /**
     * Retries a stuck token or a broken step; returns false if the work is not stuck. The caller must check the user's
     * permission. Camunda's own checks are off meanwhile, because no user has rights to signals and incidents.
     */
    boolean retry(String workId) {
        Authentication person = identity.getObject().getCurrentAuthentication();
        identity.getObject().clearAuthentication();
        try {
            if (!tokens.unstick(workId)) {
                return false;
            }
            tokens.move(workId);
            submit(workId);
            return true;
        } finally {
            if (person != null) {
                identity.getObject().setAuthentication(person.getUserId(), person.getGroupIds(), person.getTenantIds());
            }
        }
    }

    /** Whether broken work of the run waits for a person: a step, or the clean-up after a deletion. */
    public boolean isStuck(String rootId) {
        return !rows.stuckOf(rootId).isEmpty();
    }

    /** {@link #retry Retries} all that is stuck in a run. */
    public void retryAll(String rootId) {
        rows.stuckOf(rootId).forEach(this::retry);
    }

    /** Cancels a run's stuck work outside the diagram, once a person has done it by hand. False if there is none. */
    public boolean giveUpBeside(String rootId) {
        return rows.cancelStuckBeside(rootId);
    }

    private static void afterCommit(Runnable action) {
        Context.getCommandContext()
                .getTransactionContext()
                .addTransactionListener(TransactionState.COMMITTED, context -> action.run());
    }

    private static String person(String rootId) {
        // this lookup also works in the run's first transaction, and ignores the current user's permissions
        HistoricProcessInstanceEntity root =
                Context.getCommandContext().getHistoricProcessInstanceManager().findHistoricProcessInstance(rootId);
        return root == null || root.getStartUserId() == null ? "" : root.getStartUserId();
    }

    private void submit(String id) {
        if (!ready || stopping) {
            return;
        }
        Flight flight = new Flight(id, this::work);
        if (flights.putIfAbsent(id, flight) == null) {
            try {
                threads.execute(flight);
            } catch (RejectedExecutionException closing) {
                flights.remove(id);
                log.debug("work {} is left for the next start", id);
            }
        }
    }

    private void cancel(String id) {
        Flight flight = flights.get(id);
        if (flight != null) {
            flight.cancel();
        }
    }

    private void work(Flight flight) {
        String id = flight.id();
        try {
            // work begun while this engine may not act would only fail; the next poll tries again
            if (!presence.mayAct() || mustWait(id) || !rows.claim(id, settings.engine())) {
                return;
            }
            rows.find(id).ifPresent(item -> run(flight, item));
        } catch (RuntimeException e) {
            // the row is unchanged, and the next poll finds it again
            log.warn("work {} was interrupted by the database and is tried again: {}", id, said(e));
        } finally {
            flights.remove(id);
            if (flight.isCancelled()) {
                lookAtOnce();
            }
        }
    }

    /** Polls at once, so that work which waited for a cancelled step starts without delay. */
    private void lookAtOnce() {
        try {
            alarm.execute(guarded(Asker.LOOK, this::look));
        } catch (RejectedExecutionException closing) {
            log.debug("this engine ends");
        }
    }

    /**
     * Whether other work of the run, on any engine, must end first. A step waits for cancelled work, whose thread may
     * need a moment to stop. Work outside the diagram, such as a clean-up, waits for all running work. The next poll
     * checks again.
     */
    private boolean mustWait(String id) {
        return rows.find(id)
                .filter(item -> isHere(item) || rows.isElsewhere(item, settings.engine(), settings.takeOver()))
                .isPresent();
    }

    private boolean isHere(WorkItem item) {
        return flights.values().stream()
                .anyMatch(other ->
                        other.isAt(item.rootId()) && (item.activityInstanceId() == null || other.isCancelled()));
    }

    private void run(Flight flight, WorkItem item) {
        if (known.meet(item.rootId())) {
            // remove from the hosts the files of steps that another JVM finished
            forget(transcript.forgettable(item.rootId()));
            known.forgetWhatIsOver(rows::goingOn);
        }
        Recorded runner = recorded(item);
        flight.begun(item.rootId(), runner);
        Assignment assignment = new Assignment(
                item.rootId(),
                item.id(),
                item.step(),
                item.person(),
                item.inputs(),
                item.round(),
                item.createdAt(),
                guard.guarded(item.rootId(), runner));
        Outcome outcome;
        try {
            Step step = beans.getBean(item.bean(), Step.class);
            outcome = transcript.within(() -> rows.isOurs(item.id(), settings.engine()), () -> {
                if (item.activityInstanceId() != null && !step.endsOvertaken()) {
                    endOvertaken(item, runner);
                }
                return step.run(assignment);
            });
        } catch (StepRefused refused) {
            outcome = Outcome.failed(refused.failure());
        } catch (Superseded superseded) {
            log.warn("step {} of run {}: {}", item.step(), item.rootId(), superseded.getMessage());
            return;
        } catch (RuntimeException | Error e) {
            if (!stopping && !flight.isCancelled()) {
                threw(item, e);
            }
            return;
        }
        // store no outcome if the row is cancelled, or if the engine is stopping and will requeue it
        if (!stopping && !flight.isCancelled() && settle(item, outcome)) {
            runner.settled();
        }
    }

    /** Ends what a cancelled step, such as a drain's last sample, still runs on hosts. It could disturb this step. */
    private void endOvertaken(WorkItem item, Recorded runner) {
        for (Target node : runner.endOvertaken(known.tried(item.rootId()), everywhere)) {
            transcript.note(
                    item.rootId(),
                    "%s: what a step that was overtaken began there may go on; it could not be ended before %s."
                            .formatted(node.node(), item.step()));
        }
    }

    private Recorded recorded(WorkItem item) {
        return transcript.recorded(
                wire,
                new Origin(item.rootId(), item.id(), item.step(), item.person()),
                () -> rows.isAt(item.id(), settings.engine()));
    }

    private void threw(WorkItem item, Throwable problem) {
        if (DatabaseTrouble.of(problem).isPresent()) {
            // an outage is not the step's fault: retry without limit, and ask no person
            log.warn("step {} of run {} is tried again: {}", item.step(), item.rootId(), said(problem));
            putOff(item, settings.heartbeat(), item.tries());
            return;
        }
        if (Passing.is(problem) && item.tries() < settings.backOff().size()) {
            log.warn("step {} of run {} is tried again: {}", item.step(), item.rootId(), said(problem));
            disturbed(item);
            return;
        }
        log.error("step {} of run {} is broken", item.step(), item.rootId(), problem);
        if (tokens.broken(item, problem) && item.activityInstanceId() == null) {
            // this work has no task in the diagram that could show an incident
            transcript.note(
                    item.rootId(),
                    "%s is broken and waits for a person (work %s): %s".formatted(item.step(), item.id(), problem));
        }
    }

    /** Stores the outcome or postpones the work. Returns true if it is over, so that hosts may forget its acts. */
    private boolean settle(WorkItem item, Outcome outcome) {
        if (outcome instanceof Outcome.Again again) {
            return putOff(item, again.after(), 0);
        }
        if (outcome instanceof Outcome.Failed failed) {
            if (failed.mayPass() && item.tries() < settings.backOff().size()) {
                return disturbed(item);
            }
            return end(item, KeptOutcome.written(json, failed.learned(), failed.failure()));
        }
        return end(item, KeptOutcome.written(json, (Outcome.Done) outcome, null));
    }

    private boolean disturbed(WorkItem item) {
        return putOff(item, settings.backOff().get(item.tries()), item.tries() + 1);
    }

    private boolean putOff(WorkItem item, Duration after, int tries) {
        if (rows.putOff(item.id(), settings.engine(), after, tries)) {
            try {
                alarm.schedule(() -> submit(item.id()), after.toMillis(), TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException closing) {
                log.debug("work {} is left for the next start", item.id());
            }
        }
        return false;
    }

    private boolean end(WorkItem item, String outcome) {
        if (!rows.end(item.id(), settings.engine(), outcome)) {
            return false;
        }
        tokens.move(item.id());
        return true;
    }

    @EventListener(ApplicationReadyEvent.class)
    void ready() {
        ready = true;
        long beat = settings.heartbeat().toMillis();
        alarm.scheduleWithFixedDelay(guarded(Asker.BEAT, this::beat), 0, beat, TimeUnit.MILLISECONDS);
        alarm.scheduleWithFixedDelay(guarded(Asker.NAME, presence::keepName), beat, beat, TimeUnit.MILLISECONDS);
        alarm.scheduleWithFixedDelay(guarded(Asker.LOOK, this::look), 0, LOOK.toMillis(), TimeUnit.MILLISECONDS);
        // no minimum age at startup: a live engine may remove the same files, but that does no harm
        alarm.execute(guarded(Asker.LOOK, () -> removeFromHosts(Duration.ZERO)));
        long later = REMOVED_BY_THEN.toMillis();
        alarm.scheduleWithFixedDelay(
                guarded(Asker.LOOK, () -> removeFromHosts(REMOVED_BY_THEN)), later, later, TimeUnit.MILLISECONDS);
    }

    /** Removes from hosts the files of steps that ended at least this long ago. Killed engines leave them behind. */
    private void removeFromHosts(Duration age) {
        forget(transcript.forgettable(Instant.now(clock).minus(age)));
    }

    private void forget(List<Transcript.Act> acts) {
        acts.forEach(act -> wire.forget(act.target(), act.id()));
    }

    private void beat() {
        if (presence.beat()) {
            rows.heartbeat(settings.engine());
        } else {
            giveUp();
        }
    }

    /** Stops all work. Another engine has taken this engine's name, and with it all rows under that name. */
    private void giveUp() {
        stopping = true;
        flights.values().forEach(Flight::cancel);
        events.publishEvent(new NameLost("Another engine was started under the name '%s' while this one was cut off."
                .formatted(settings.engine())));
    }

    /** Unlocks the jobs that Camunda's threads held during a database outage and could not release. */
    private void goOn() {
        Instant since = away;
        if (since != null) {
            int freed = jobLocks.takeBack(since);
            away = null;
            log.warn("the database answers again; {} jobs that were held when it went away are free again", freed);
        }
    }

    private void look() {
        List<String> begun = flights.values().stream()
                .filter(Flight::hasBegun)
                .map(Flight::id)
                .toList();
        rows.lost(begun, settings.engine()).forEach(this::cancel);
        int back = giveBack();
        if (back > 0) {
            log.warn("{} steps that this engine left are done again", back);
        }
        if (presence.mayJudge()) {
            takeOver();
        }
        rows.due(DUE_AT_ONCE).forEach(this::submit);
        rows.endedFor(settings.heartbeat()).forEach(tokens::move);
    }

    private void takeOver() {
        int taken = rows.takeOver(settings.engine(), settings.takeOver());
        if (taken > 0) {
            log.warn("{} steps of an engine that is gone are taken over", taken);
        }
        int freed = jobLocks.takeOver();
        if (freed > 0) {
            log.warn("{} jobs of an engine that is gone are free again", freed);
        }
    }

    /** The periodic tasks. They query the database often enough to notice quickly when an outage ends. */
    private enum Asker {
        BEAT,
        NAME,
        LOOK
    }

    private Runnable guarded(Asker asker, Runnable task) {
        AtomicReference<String> before = new AtomicReference<>("");
        return () -> {
            try {
                task.run();
                before.set("");
                if (databaseTroubles.remove(asker) != null && databaseTroubles.isEmpty()) {
                    goOn();
                }
            } catch (RuntimeException | Error e) {
                // a scheduled task that throws is never run again
                Optional<String> trouble = DatabaseTrouble.of(e);
                if (trouble.isPresent()) {
                    troubled(asker, trouble.get());
                } else if (!e.toString().equals(before.getAndSet(e.toString()))) {
                    log.warn("looking after the work failed and is tried again: {}", e.toString());
                }
            }
        };
    }

    private void troubled(Asker asker, String trouble) {
        away = Instant.now(clock);
        boolean said = databaseTroubles.containsValue(trouble);
        databaseTroubles.put(asker, trouble);
        if (!said) {
            log.error("{}", trouble);
        }
    }

    private static String said(Throwable problem) {
        return DatabaseTrouble.of(problem).orElse(problem.toString());
    }

    @Override
    public void start() {
        stopping = false;
    }

    /**
     * Requeues each piece of work whose thread has stopped, for any engine to claim. Acts keep running on the hosts.
     */
    @Override
    public void stop() {
        stopping = true;
        alarm.shutdownNow();
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(FAREWELL.toMillis(), TimeUnit.MILLISECONDS)) {
                log.warn("not all steps have noticed that this engine ends; another takes them over when it is silent");
            }
            giveBack();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            log.warn("the steps of this engine could not be given back: {}", e.toString());
        }
    }

    private int giveBack() {
        int back = 0;
        // read the rows before the flights: a flight exists from before its row is claimed until after it ends
        for (Turn left : rows.runningOf(settings.engine())) {
            if (!flights.containsKey(left.id()) && rows.takeBack(left, settings.engine())) {
                back++;
            }
        }
        for (String left : rows.cancelledOf(settings.engine())) {
            if (!flights.containsKey(left)) {
                rows.leave(left, settings.engine());
            }
        }
        return back;
    }

    @Override
    public boolean isRunning() {
        return !stopping;
    }
}
