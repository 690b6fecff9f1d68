package io.quiesce.web.overview;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.Readiness;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Stack;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.row.RunState;
import io.quiesce.web.control.RetainedLockReason;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunbookAction;
import io.quiesce.web.history.RunbookEnd;
import io.quiesce.web.history.RunbookEnds;
import io.quiesce.web.history.RunbookVersion;
import io.quiesce.web.history.StartableRunbook;
import io.quiesce.web.history.Tone;
import io.quiesce.web.live.NodeSeen;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds a cluster from what happened to it. Each call is a second later than the one before. */
final class CephCluster {

    static final Instant NOW = Instant.parse("2026-03-14T03:01:00Z");
    static final PageTime TIME = new PageTime(NOW, ZoneOffset.UTC);
    static final List<StartableRunbook> RUNBOOKS = List.of(
            runbook("ceph-restart", null),
            runbook("ceph-scrub", null),
            runbook("ceph-shutdown", "ceph-restart"),
            runbook("ceph-start-host", null),
            runbook("ceph-stop-host", "ceph-start-host"),
            runbook("hosts-restart", null));

    private final String name;
    private final List<NodeSeen> hosts = new ArrayList<>();
    private final List<Readiness> readiness = new ArrayList<>();
    private Instant at = NOW.minusSeconds(60);
    private @Nullable ClusterState state;
    private @Nullable ClusterLockHolder use;
    private @Nullable RunFacts last;
    private boolean checking;

    CephCluster(String name) {
        this.name = name;
    }

    private static StartableRunbook runbook(String key, @Nullable String next) {
        List<RunbookEnd> ends = List.of(end("Done", Tone.good, next), end("Aborted", Tone.bad, next));
        return new StartableRunbook(key, key, "", ends, false, RunbookAction.NONE);
    }

    private static RunbookEnd end(String id, Tone tone, @Nullable String next) {
        return new RunbookEnd(id, id, Optional.of(tone), Optional.ofNullable(next), Optional.empty(), Optional.empty());
    }

    private Instant later() {
        at = at.plusSeconds(1);
        return at;
    }

    CephCluster hosts(NodePresence... presences) {
        for (NodePresence presence : presences) {
            hosts.add(new NodeSeen("ce-" + (hosts.size() + 1), presence, at));
        }
        return this;
    }

    CephCluster checked(CheckStatus status) {
        return checked(status, null);
    }

    CephCluster checked(CheckStatus status, @Nullable Remedy remedy) {
        CheckResult result =
                new CheckResult("OSDs", name, status, "2 OSDs are down", List.of(), List.of(), remedy, null, "");
        state = new ClusterState(name, "status-run", later(), List.of(result));
        return this;
    }

    CephCluster foundOff() {
        state = checked(CheckStatus.CRITICAL).state.asShutDown();
        return this;
    }

    CephCluster beingChecked() {
        checking = true;
        return this;
    }

    /** @param end {@code Done} or {@code Aborted} */
    CephCluster ran(String runbook, String node, String end) {
        RunbookVersion version = new RunbookVersion(runbook + ":1:1", runbook, runbook, 1);
        last = new RunFacts(
                "last-run", version, name, node, "olga", "why", at, later(), end, end, List.of(), RunState.ended);
        return this;
    }

    CephCluster heldBy(String runbook, boolean asks, @Nullable RetainedLockReason kept) {
        use = new ClusterLockHolder(
                new ClusterLock(name, "run", runbook, "olga", "why", Map.of(), later()), null, asks, kept);
        return this;
    }

    CephCluster running(String runbook) {
        return heldBy(runbook, false, null);
    }

    CephCluster planned(String runbook, Readiness.Answer answer, String reason) {
        readiness.add(new Readiness(name, runbook, "", answer, reason, "plan-of-" + runbook, later(), null, null));
        return this;
    }

    ClusterNow now() {
        return new ClusterNow(
                name,
                Stack.called("ceph"),
                StateNow.of(state, checking, use, last),
                new Hosts(hosts),
                readiness,
                use,
                last,
                Optional.ofNullable(last).flatMap(new RunbookEnds(RUNBOOKS)::findReachedBy));
    }
}
