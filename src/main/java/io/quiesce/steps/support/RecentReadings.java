package io.quiesce.steps.support;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptCall;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.SentCommands;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.step.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentLruCache;

/**
 * Lets a step use an answer that is a few seconds old, instead of asking again. The answer comes from the same round of
 * the step, or from the final check of the previous node of its series. Thread-safe.
 *
 * <p>Only the commands that go through one of the returned runs are shared. Never send a check whether a node can be
 * spared through them, nor a probe of an identity or a boot. The answers are kept in memory, so another engine asks
 * afresh.
 */
@Component
public final class RecentReadings {
    private static final Duration MAX_AGE = Duration.ofSeconds(10);
    private static final int CAPACITY = 64;
    private static final Exited ANSWERS = new Exited(0, Output.EMPTY, Output.EMPTY);

    private final ConcurrentLruCache<List<Object>, Round> byRound =
            new ConcurrentLruCache<>(CAPACITY, any -> new Round());
    private final ConcurrentLruCache<String, AtomicReference<Map<Question, Answer>>> bySeries =
            new ConcurrentLruCache<>(CAPACITY, any -> new AtomicReference<>(Map.of()));
    private final SentCommands commands;

    RecentReadings(SentCommands commands) {
        this.commands = commands;
    }

    /** @param environment the variables of a script, except the run's id */
    private record Question(Target target, String line, Optional<String> script, Map<String, String> environment) {
        static Question of(String runId, Target target, Command command) {
            Map<String, String> environment =
                    new HashMap<>(command.script().map(ScriptCall::environment).orElse(Map.of()));
            environment.values().remove(runId);
            return new Question(
                    target,
                    command.line(),
                    command.script().map(call -> call.script().sha256()),
                    environment);
        }
    }

    private record Answer(Exited result, Instant askedAt, String runId) {}

    private static final class Round {
        final Map<Question, Answer> answers = new ConcurrentHashMap<>();
        final AtomicBoolean isBegun = new AtomicBoolean();
        final AtomicBoolean isNoted = new AtomicBoolean();
    }

    /** For checks. Only a result of OK is shared. */
    public Run forChecks(Run run) {
        return sharing(run, Exited::ok);
    }

    /** For the probes of whether hosts answer, and whether their applications run. */
    public Run forHosts(Run run) {
        return sharing(run, Exited::isAnswer);
    }

    /** Records that these hosts have just answered another probe, so that none is needed to find out whether they do. */
    public void noteAnswering(Run run, Collection<Target> targets) {
        Round round = roundOf(run);
        targets.forEach(target -> noteAnswering(run, round, target, run.now()));
    }

    private static void noteAnswering(Run run, Round round, Target target, Instant at) {
        round.answers.put(Question.of(run.id(), target, PresenceProbe.command()), new Answer(ANSWERS, at, run.id()));
    }

    /** Offers the answers of a final check that has found no problem to the next step of its series that reads hosts. */
    public void handOver(Run run) {
        run.asChild().ifPresent(child -> bySeries.get(child.parentId()).set(Map.copyOf(roundOf(run).answers)));
    }

    private Run sharing(Run run, Predicate<Exited> isShared) {
        Round round = roundOf(run);
        return run.with(run.runner().sendingThrough((target, command) -> {
            Question question = Question.of(run.id(), target, command);
            Instant now = run.now();
            Answer known = round.answers.get(question);
            if (known != null && isFresh(known, now) && isShared.test(known.result())) {
                if (!known.runId().equals(run.id()) && !round.isNoted.getAndSet(true)) {
                    run.note(
                            "Answers that the final check of the run %s got less than %d seconds ago were not asked for again."
                                    .formatted(known.runId(), MAX_AGE.toSeconds()));
                }
                return known.result();
            }
            CommandResult result = run.runner().run(target, command);
            // the answer of a BMC does not show that its host answers
            if (command.kind() != Command.Kind.POWER && result instanceof Exited exited && isShared.test(exited)) {
                round.answers.put(question, new Answer(exited, now, run.id()));
                noteAnswering(run, round, target, now);
            }
            return result;
        }));
    }

    private static boolean isFresh(Answer answer, Instant now) {
        return !now.isBefore(answer.askedAt()) && now.isBefore(answer.askedAt().plus(MAX_AGE));
    }

    private Round roundOf(Run run) {
        Round round = byRound.get(List.of(run.workId(), run.round()));
        if (!round.isBegun.getAndSet(true)) {
            round.answers.putAll(takeOver(run));
        }
        return round;
    }

    /** The answers are offered once, and only while nothing has happened in the series since. */
    private Map<Question, Answer> takeOver(Run run) {
        String series = run.asChild().map(ChildRun::parentId).orElse(run.id());
        Map<Question, Answer> offered = bySeries.get(series).getAndSet(Map.of());
        boolean isQuiet = offered.values().stream()
                .min(Comparator.comparing(Answer::askedAt))
                .filter(first ->
                        !commands.hasChangeOrDecision(List.of(series, first.runId(), run.id()), first.askedAt()))
                .isPresent();
        return isQuiet ? offered : Map.of();
    }
}
