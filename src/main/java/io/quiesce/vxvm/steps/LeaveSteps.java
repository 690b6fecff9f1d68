package io.quiesce.vxvm.steps;

import io.quiesce.basics.Durations;
import io.quiesce.command.CommandResult;
import io.quiesce.command.Reading;
import io.quiesce.command.Reading.NotRead;
import io.quiesce.command.Target;
import io.quiesce.hosts.Asked;
import io.quiesce.plan.Naming;
import io.quiesce.steps.Drains;
import io.quiesce.steps.Pauses;
import io.quiesce.transcript.Transcript;
import io.quiesce.vxvm.LeavePlan;
import io.quiesce.vxvm.Member;
import io.quiesce.work.Assignment;
import io.quiesce.work.Failure;
import io.quiesce.work.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** The polling, timeouts and failure reports that the VxVM steps share. */
@Component
final class LeaveSteps {

    private static final Duration SHORTEST = Duration.ofMillis(500);
    private static final Duration LONGEST = Duration.ofSeconds(30);

    private final LeaveRecords records;
    private final VxvmSettings settings;
    private final Drains drains;
    private final Transcript transcript;
    private final Clock clock;

    LeaveSteps(LeaveRecords records, VxvmSettings settings, Drains drains, Transcript transcript, Clock clock) {
        this.records = records;
        this.settings = settings;
        this.drains = drains;
        this.transcript = transcript;
        this.clock = clock;
    }

    /** Returns how long to wait before asking the operator. A diagram from an earlier release may lack this input. */
    static Duration drainLimit(Assignment assignment) {
        return Duration.parse(assignment.inputs().getOrDefault("drainLimit", "PT30M"));
    }

    /** Returns the time since this attempt at the step began. */
    Duration waited(Assignment assignment) {
        return Duration.between(assignment.since(), Instant.now(clock));
    }

    /** Looks again after a while; no thread waits meanwhile. */
    Outcome again(Assignment assignment) {
        return Outcome.again(Pauses.after(waited(assignment), SHORTEST, LONGEST));
    }

    /**
     * Schedules another probe, or fails with {@code text} once {@link VxvmSettings#doneWithin} has passed. A step may
     * send several requests in turn, and each one restarts the timeout.
     */
    Outcome againOrFailed(Assignment assignment, String step, Target where, String text, String skipping) {
        Instant since = transcript
                .lastRequest(assignment.rootId(), assignment.step(), assignment.since())
                .orElse(assignment.since());
        Duration waited = Duration.between(since, Instant.now(clock));
        return waited.compareTo(settings.doneWithin()) < 0
                ? again(assignment)
                : failed(
                        assignment,
                        step,
                        where,
                        "%s That has been so for %s.".formatted(text, Durations.text(waited)),
                        skipping);
    }

    /** Records a sample with the reasons why the leave is waiting. An empty list means that the wait is over. */
    void waitsFor(Assignment assignment, LeavePlan plan, List<String> reasons) {
        drains.keep(
                assignment,
                "leave",
                "reasons",
                reasons.stream()
                        .map(reason -> new Drains.Row(reason, plan.node(), "waits", ""))
                        .toList());
    }

    /** Whether the probe could not even be started. A failed or unparseable probe does not mean the host is down. */
    static boolean isOffTheNetwork(Reading<?> look) {
        return look instanceof NotRead<?> silent && silent.result() instanceof CommandResult.NotStarted;
    }

    static String notAsked(List<String> obstacles) {
        return "The node has not been asked to leave: %s.".formatted(String.join("; ", obstacles));
    }

    /** Fails the step, so that the operator decides how to go on. */
    Outcome failed(Assignment assignment, String step, Target where, String text, String skipping) {
        return Outcome.failed(kept(assignment, step, where, text, skipping));
    }

    /** Reports a missing or unparseable answer as a temporary failure. */
    Outcome silent(Assignment assignment, String step, Target where, NotRead<?> reading, String skipping) {
        return disturbed(assignment, step, where, sentence(reading.why()), skipping);
    }

    /** Reports a failure that may be temporary. The operator decides if it does not clear soon. */
    Outcome disturbed(Assignment assignment, String step, Target where, String text, String skipping) {
        return Outcome.disturbed(kept(assignment, step, where, text, skipping));
    }

    /** Records which step failed. {@link LeaveFailureRule} restricts the operator's choices by that step. */
    private Failure kept(Assignment assignment, String step, Target where, String text, String skipping) {
        records.change(assignment.rootId(), record -> record.withFailed(step));
        return new Failure(step, where.node(), "", "", text, skipping, List.of(where.node()));
    }

    /** Returns a clause saying that the node and the members that answered agree. */
    static String bothSides(Map<String, Reading<Member>> others) {
        List<String> heard = new TreeMap<>(others)
                .entrySet().stream()
                        .filter(other -> other.getValue()
                                .asOptional()
                                .filter(member -> member.membership().isMember())
                                .isPresent())
                        .map(Map.Entry::getKey)
                        .toList();
        return "it says so itself, and so %s %s".formatted(Naming.verb(heard.size(), "does", "do"), Naming.all(heard));
    }

    static String sentence(String why) {
        return why.endsWith(".") ? why : why + ".";
    }

    /**
     * Returns the reason if the program refused the request, or a permanent error prevented sending it. A lost
     * connection or a timeout is not a refusal: the caller probes for the result.
     */
    static Optional<String> refusal(Reading<Asked> asked) {
        if (asked instanceof NotRead<Asked> lost) {
            return lost.result() instanceof CommandResult.NotStarted notStarted
                            && !notStarted.reason().mayPass()
                    ? Optional.of(lost.why())
                    : Optional.empty();
        }
        return asked.asOptional()
                .filter(answer -> !answer.accepted())
                .map(answer -> answer.said().isEmpty() ? "the program refused and said nothing" : answer.said());
    }
}
