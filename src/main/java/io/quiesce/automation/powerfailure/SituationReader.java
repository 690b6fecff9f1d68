package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.PowerFailureRuns.Link;
import io.quiesce.automation.powerfailure.Situation.Holder;
import io.quiesce.automation.powerfailure.Situation.Host;
import io.quiesce.automation.powerfailure.Situation.Question;
import io.quiesce.automation.powerfailure.Situation.Shutdown;
import io.quiesce.automation.powerfailure.Situation.Stage;
import io.quiesce.core.command.Target;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.row.RunRow;
import io.quiesce.run.row.RunRows;
import io.quiesce.runbooks.RunResults;
import io.quiesce.runbooks.deploy.VersionHistory;
import io.quiesce.runbooks.files.RunbookPurpose;
import io.quiesce.steps.machines.HostPart;
import io.quiesce.steps.machines.HostWatch;
import io.quiesce.steps.machines.LeftOutHosts;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Reads the facts about a power failure from the database. Sends nothing to any host. */
@Component
record SituationReader(
        PowerFailureRuns runs,
        ShutdownRuns shutdowns,
        ShutdownQuestions questions,
        RunRows rows,
        VersionHistory history,
        RunResults results,
        HostWatch watch,
        LeftOutHosts leftOut,
        Clock clock,
        ClusterLocks locks) {

    Situation read(PowerFailure failure) {
        String name = failure.cluster();
        Optional<String> locking = shutdowns.running(name).filter(run -> !runs.yields(run));
        List<String> linked =
                runs.findShutdowns(failure).stream().map(Link::run).toList();
        List<Shutdown> known = Stream.concat(locking.stream(), linked.stream())
                .distinct()
                .limit(2)
                .flatMap(run -> shutdown(run, false).stream())
                .toList();
        Optional<Shutdown> running = known.stream()
                .filter(run -> !hasEnded(run))
                .findFirst()
                .or(() -> shutdowns
                        .findSiteShutdown(name)
                        .filter(run -> !runs.yields(run))
                        .flatMap(run -> shutdown(run, true)));
        Optional<Shutdown> ended = known.stream()
                .filter(run -> hasEnded(run) && linked.contains(run.run()))
                .findFirst();
        List<String> names = new ArrayList<>(List.of(name));
        shutdowns.clustersOf(name).forEach(cluster -> names.add(cluster.name()));
        String own = running.map(Shutdown::run).orElse("");
        List<Holder> holders = new ArrayList<>();
        List<Question> asked = new ArrayList<>(questions.findOpen(own));
        for (ClusterLock lock : locks.findHolders(names)) {
            boolean yields = runs.yields(lock.runId());
            if (yields || !shutdowns.isUnderWay(lock)) {
                holders.add(new Holder(lock.runId(), yields, lock.cluster().equals(name) || !shutdowns.isSite(name)));
            } else if (!lock.runId().equals(own)) {
                asked.addAll(questions.findOpen(lock.runId()));
            }
        }
        holders.removeIf(holder -> holder.run().equals(own));
        Map<Target, HostPart> parts = running.or(() -> ended)
                .map(shutdown -> leftOut.partsIn(shutdown.run()))
                .orElse(Map.of());
        List<Host> hosts = watch.lastSeen(name).stream()
                .map(seen -> new Host(seen, parts.getOrDefault(seen.target(), HostPart.NONE)))
                .toList();
        List<RunbookPurpose> startedSince = rows.findStartedSince(failure.reportedAt(), names).stream()
                .map(history::findPurpose)
                .filter(purpose -> purpose != RunbookPurpose.SHUTDOWN)
                .toList();
        Optional<IfNotReady> approval =
                shutdowns.approval(name, failure.failedAt()).map(Approval::ifNotReady);
        return new Situation(
                clock.instant(), watch.since(), failure, approval, running, ended, holders, startedSince, asked, hosts);
    }

    private static boolean hasEnded(Shutdown shutdown) {
        return shutdown.stage() == Stage.FINISHED || shutdown.stage() == Stage.STOPPED;
    }

    private Optional<Shutdown> shutdown(String run, boolean isOfSite) {
        return Optional.ofNullable(rows.findByIds(List.of(run)).get(run)).map(row -> {
            Instant since = Objects.requireNonNullElse(row.endedAt(), row.startedAt());
            return new Shutdown(run, stage(row), isOfSite, shutdowns.isHeld(run), since, runs.findLink(run));
        });
    }

    private Stage stage(RunRow run) {
        if (run.endedAt() != null || shutdowns.isAborted(run.id())) {
            return run.endedAt() != null && results.endedWell(run.id()) ? Stage.FINISHED : Stage.STOPPED;
        }
        return shutdowns.isApproved(run.id()) ? Stage.APPROVED : Stage.UNAPPROVED;
    }
}
