package io.quiesce.steps.lifecycle;

import io.quiesce.core.basics.Json;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.Sighting;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Answers <i>Resolve failure</i> with "retry" once the nodes are in the state that the failed step needed. Leaves a
 * claimed task alone, because its assignee may be preparing the nodes for another answer.
 *
 * <p>Runs while the task is open; no diagram uses it. To be safe without a person, it retries only a few times. A node
 * counts as off only if its BMC says so, since a hung or rebooting host can look off.
 */
@Component
record RetryOnceMended(
        FailureQuestions questions,
        ClusterLocks locks,
        PresenceProbe presenceProbe,
        Transcript transcript,
        DrainSettings settings)
        implements Step {

    private static final int MAX_RETRIES = 3;

    /** The time limit for automatic retries. Operators do not expect a run to resume by itself hours later. */
    private static final Duration MAX_WAIT = Duration.ofHours(1);

    @Override
    public Outcome run(Run run) {
        return FailureQuestions.orLeaveToPerson(run, () -> probe(run));
    }

    private Outcome probe(Run run) {
        String task = run.input("task");
        Failure failure = Json.read("a failure", run.input("failure"), Failure.class);
        Optional<ClusterLock> lock = locks.findHeldByRun(run.id());
        Duration waited = run.waited();
        if (lock.isEmpty()
                || waited.compareTo(MAX_WAIT) > 0
                || !questions.offers(task, Decision.RETRY)
                || questions.automaticRetries(run, failure) >= MAX_RETRIES) {
            return Outcome.done();
        }
        if (run.round() == 0 || questions.isClaimed(task)) {
            return Outcome.again(settings.lookEvery());
        }
        return retryIfFixed(run, task, failure, lock.get().cluster());
    }

    private Outcome retryIfFixed(Run run, String task, Failure failure, String cluster) {
        List<Target> nodes = Stream.concat(failure.silent().stream(), failure.notDown().stream())
                .map(node -> new Target(cluster, node))
                .toList();
        Collection<Sighting> seen = presenceProbe.ask(nodes, run.runner()).values();
        boolean cannotProveOff = !failure.notDown().isEmpty() && seen.stream().anyMatch(Sighting::isDownByNetworkAlone);
        if (cannotProveOff || seen.stream().anyMatch(Sighting::isLockedOut)) {
            // a BMC may lock the account after repeated failed logins
            return Outcome.done();
        }
        if (!isFixed(failure, seen)) {
            return Outcome.again(settings.lookEvery());
        }
        transcript.write(() -> questions.answer(task, Decision.RETRY, retryComment(failure)));
        return Outcome.done();
    }

    static boolean isFixed(Failure failure, Collection<Sighting> seen) {
        return seen.stream().allMatch(failure.notDown().isEmpty() ? Sighting::answers : Sighting::isProvedOff);
    }

    static String retryComment(Failure failure) {
        List<String> off = failure.notDown();
        List<String> up = failure.silent();
        return off.isEmpty()
                ? "%s %s again.".formatted(Naming.all(up), Naming.verb(up.size(), "answers", "answer"))
                : "%s %s off now.".formatted(Naming.all(off), Naming.verb(off.size(), "is", "are"));
    }
}
