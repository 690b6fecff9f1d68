package io.quiesce.web.overview;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.ClusterState.Service;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunbookEnd;
import io.quiesce.web.history.StartableRunbook;
import io.quiesce.web.history.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The entries of a cluster's menu <i>Start a runbook…</i>, split into those that make sense now and the rest. Pure.
 *
 * <p>If a runbook's successful end names another as {@code next}, the first counts as a shutdown and the second as its
 * restart. The menu only advises: its facts may be stale, so every runbook can still be started.
 */
record StartMenu(List<StartableRunbook> possible, List<NotNow> notNow) {

    /** How long a probe that found a host off is trusted. Somebody may have powered it on since. */
    private static final Duration FRESH = Duration.ofMinutes(15);

    record NotNow(StartableRunbook runbook, String why) {}

    StartMenu {
        possible = List.copyOf(possible);
        notNow = List.copyOf(notNow);
    }

    /** @param all the runbooks of all stacks */
    static StartMenu of(ClusterNow cluster, List<StartableRunbook> all, Instant now) {
        List<StartableRunbook> own = all.stream()
                .filter(runbook -> cluster.stack().ownsRunbook(runbook.key()))
                .toList();
        List<StartableRunbook> possible = new ArrayList<>();
        List<NotNow> notNow = new ArrayList<>();
        for (StartableRunbook runbook : own) {
            whyNot(runbook, own, cluster, now)
                    .ifPresentOrElse(why -> notNow.add(new NotNow(runbook, why)), () -> possible.add(runbook));
        }
        return new StartMenu(possible, notNow);
    }

    public boolean isEmpty() {
        return possible.isEmpty() && notNow.isEmpty();
    }

    private static Optional<String> whyNot(
            StartableRunbook runbook, List<StartableRunbook> own, ClusterNow cluster, Instant now) {
        if (runbook.needsNodes() || waysBack(runbook).findAny().isPresent()) {
            return whyOff(cluster, now);
        }
        boolean bringsBack = own.stream().flatMap(StartMenu::waysBack).anyMatch(runbook.key()::equals);
        boolean isWhole = cluster.state().is(Service.SERVES_DATA)
                && cluster.hosts().count(NodePresence.UP)
                        == cluster.hosts().all().size();
        return bringsBack && isWhole ? Optional.of("nothing is off or stopped") : Optional.empty();
    }

    private static Stream<String> waysBack(StartableRunbook runbook) {
        return runbook.ends().stream()
                .filter(end -> end.tone().equals(Optional.of(Tone.good)))
                .map(RunbookEnd::next)
                .flatMap(Optional::stream)
                .filter(next -> !next.equals(runbook.key()));
    }

    private static Optional<String> whyOff(ClusterNow cluster, Instant now) {
        if (isShutDown(cluster)) {
            return Optional.of("the cluster is shut down");
        }
        boolean allOff = !cluster.hosts().all().isEmpty()
                && cluster.hosts().all().stream().allMatch(host -> host.wasSeenOffAfter(now.minus(FRESH)));
        return allOff ? Optional.of("all hosts are off") : Optional.empty();
    }

    /** Whether a shutdown of the whole cluster still holds. Some hosts, such as clients, may be meant to stay on. */
    private static boolean isShutDown(ClusterNow cluster) {
        RunFacts last = cluster.last();
        return last != null
                && !cluster.state().serves()
                && last.node().isEmpty()
                && cluster.lastLeftWork()
                && cluster.lastTone().isDone()
                && cluster.hosts().count(NodePresence.DOWN) > 0;
    }
}
